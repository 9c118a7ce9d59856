/** The day on which a contract's records begin, and how much of a period they cover. */

import { earlier, instantOn, later, spanOf } from '../../time/dates.ts';
import type { Period } from '../attainment/in-period.ts';
import type { Contract } from '../contract/rules.ts';
import type { Coverage } from '../coverage/rules.ts';

export type RecordDays = {
  /** The contract's first day. */
  start: string;
  /** When the contract was entered. For the renewal of a tracked contract, its first day. */
  tracked: string;
  /** When the newest ticket of the imported history was opened: the old system was still in use then. */
  lastImported?: string | undefined;
  firstMeasured?: string | undefined;
};

/** `entered` can only postpone the day, and never beyond the first measured record. */
export const recordsBegin = (days: RecordDays, entered = days.tracked): string => {
  const { start, tracked, lastImported = tracked, firstMeasured } = days;
  const day = [tracked, lastImported, entered].reduce(later);
  return later(start, earlier(day, firstMeasured ?? day));
};

/** Undefined if the records cover all of the period that lies within the term. */
export const recordsCoverage = (
  term: Pick<Contract, 'from' | 'to' | 'timeZone'>,
  recordsFrom: string,
  period: Period,
): Coverage | undefined => {
  const { startsAt, endsAt } = spanOf(term.timeZone, term);
  const from = Math.max(period.from, startsAt);
  const to = Math.min(period.to, endsAt);
  const begin = instantOn(term.timeZone, recordsFrom);
  if (begin <= from || to <= from) return undefined;
  return { of: 'time', measured: Math.max(0, to - begin), whole: to - from };
};
