import { addDays, addMonths, daysIn } from '../../../time/dates.ts';
import { monthsPer } from '../periods.ts';
import type { OtherClause } from '../rules.ts';

/** The first day on or after `from` on which the reminder is due, whatever the contract's term. */
export const nextReminder = (
  { on, every }: NonNullable<OtherClause['reminder']>,
  from: string,
): string | undefined => {
  if (from <= on) return on;
  if (every === undefined) return undefined;
  const days = daysIn({ from: on, to: from }) - 1;
  if (every === 'week') return addDays(on, Math.ceil(days / 7) * 7);
  const step = monthsPer[every];
  let months = Math.floor(days / 31 / step) * step;
  while (addMonths(on, months) < from) months += step;
  return addMonths(on, months);
};
