/** The events of a phase that takes longer than planned: a warning, late, escalated. */
import { dueOf } from '@perennial/domain/platform/flow/phase-clock/rules';
import type { PhaseClock } from '@perennial/domain/platform/flow/rules';

export type PhaseDeadline = { at: number; kind: 'warning' | 'late' | 'escalated'; label: string };

const steps = [
  ['warnedAt', 'warningAt', 'warning', ': warn at 80 %'],
  ['lateAt', 'dueAt', 'late', ' due'],
  ['escalatedAt', 'escalatesAt', 'escalated', ' escalated'],
] as const;

export const phaseDeadlines = (clock: PhaseClock, name: string): PhaseDeadline[] => {
  const due = dueOf(clock);
  if (!due) return [];
  return steps.flatMap(([field, at, kind, ending]) =>
    clock[field] === undefined ? [{ at: due[at], kind, label: `${name}${ending}` }] : [],
  );
};

export const isPhaseDeadline = (due: { kind: string }): due is PhaseDeadline =>
  steps.some(([, , kind]) => kind === due.kind);

export const markPhase = (clock: PhaseClock, { at, kind }: Omit<PhaseDeadline, 'label'>): void => {
  const step = steps.find(([, , one]) => one === kind);
  if (step) clock[step[0]] = at;
};

/** Excludes time from a phase, such as a pause. Its due times are then recalculated. */
export const excludeTime = (clock: PhaseClock, from: number, to: number): void => {
  clock.pausedMs += to - from;
  if (!clock.hours) return;
  clock.pauses = [...(clock.pauses ?? []), { from, to }];
  delete clock.due;
};

/** The earliest deadline. In a tie the first one wins. */
export const earliest = <D extends { at: number }>(deadlines: readonly D[]): D | undefined =>
  deadlines.reduce<D | undefined>((first, one) => (first && first.at <= one.at ? first : one), undefined);
