import type { CalendarSpec, Named } from './rules.ts';

/** `date` is MM-DD for an annual holiday. */
export type CalendarDate = Named & { date: string; kind: 'holiday' | 'make-up' | 'special' };

const datesOf = ({ holidays, annualHolidays, specialDays }: CalendarSpec): CalendarDate[] =>
  [
    ...holidays.map((day) => ({ ...day, kind: 'holiday' as const })),
    ...annualHolidays.map(({ day, ...names }) => ({ ...names, date: day, kind: 'holiday' as const })),
    ...specialDays.map(
      ({ windows: _, kind, ...day }): CalendarDate => ({
        ...day,
        kind: kind === 'make-up' ? kind : 'special',
      }),
    ),
  ].sort((a, b) => (a.date < b.date ? -1 : 1));

const onlyIn = (spec: CalendarSpec, other: CalendarSpec): CalendarDate[] => {
  const others = new Set(datesOf(other).map(({ date, kind }) => `${date} ${kind}`));
  return datesOf(spec).filter(({ date, kind }) => !others.has(`${date} ${kind}`));
};

/** A date that changes its kind is in both lists. */
export const changedDates = (
  old: CalendarSpec,
  next: CalendarSpec,
): Record<'added' | 'removed', CalendarDate[]> => ({
  added: onlyIn(next, old),
  removed: onlyIn(old, next),
});
