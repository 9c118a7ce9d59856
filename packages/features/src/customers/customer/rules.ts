/** A customer's health: a guide to where attention is needed. It is no contractual figure, and nobody signs it. */

/** Worst first. */
export const grades = ['risk', 'watch', 'unknown', 'good'] as const;
export type Grade = (typeof grades)[number];

export const signalNames = ['sla', 'availability', 'late', 'satisfaction', 'renewal'] as const;
export type SignalName = (typeof signalNames)[number];

/** `count` is what the value rests on: SLA targets, measured sites or customers' scores. */
export type Signal = { grade: Grade; value?: number | undefined; count?: number | undefined };

/** Overdue `obligations` are part of what is `late`. */
export type Signals = Record<SignalName | 'obligations', Signal> & {
  satisfaction: { satisfiedPct?: number | undefined };
};

export const byGrade = (a: { grade: Grade }, b: { grade: Grade }): number =>
  grades.indexOf(a.grade) - grades.indexOf(b.grade);

export const windowDays = { sla: 90, availability: 30, satisfaction: 365 } as const;

const gradeBelow = (value: number | undefined, risk: number, watch: number): Grade => {
  if (value === undefined) return 'unknown';
  if (value < risk) return 'risk';
  return value < watch ? 'watch' : 'good';
};

/** If the records cover too few of the days, they can show trouble but not health. */
export const slaSignal = (met: number, count: number, isCovered = true): Signal => {
  const value = count === 0 ? undefined : Math.floor((met * 1_000) / count) / 10;
  const grade = gradeBelow(value, 90, 98);
  return grade === 'good' && !isCovered ? { grade: 'unknown', count } : { grade, value, count };
};

/** One entry for each production site. `percent` is absent unless enough was measured, and `met` also without a target. */
export const availabilitySignal = (
  sites: readonly { percent?: number | undefined; met?: boolean | undefined }[],
): Signal => {
  const measured = sites.flatMap(({ percent }) => percent ?? []);
  const count = measured.length;
  const isWhole = count > 0 && count === sites.length;
  const value = isWhole ? Math.min(...measured) : undefined;
  if (sites.some(({ met }) => met === false)) return { grade: 'risk', value, count };
  return { grade: isWhole && sites.every(({ met }) => met) ? 'good' : 'unknown', value, count };
};

/** For obligations, `overdue` is undefined without an open contract year. */
export const lateSignal = (overdue: number | undefined): Signal => {
  if (overdue === undefined) return { grade: 'unknown' };
  if (overdue === 0) return { grade: 'good', value: 0 };
  return { grade: overdue < 3 ? 'watch' : 'risk', value: overdue };
};

export const satisfactionSignal = (value: number | undefined, count: number): Signal => ({
  grade: gradeBelow(value, 3, 4),
  value,
  count,
});

/** `days` is negative once the last contract has ended. */
export const renewalSignal = (days: number | undefined): Signal => ({
  grade: gradeBelow(days, 31, 91),
  value: days,
});

/** The worst signal. A customer whose service was not measured at all is unknown, not healthy. */
export const gradeOf = (signals: Signals): Grade => {
  const worst = (['risk', 'watch'] as const).find((grade) =>
    Object.values(signals).some((signal) => signal.grade === grade),
  );
  const isMeasured = [signals.sla, signals.availability, signals.satisfaction].some(
    ({ grade }) => grade === 'good',
  );
  return worst ?? (isMeasured ? 'good' : 'unknown');
};
