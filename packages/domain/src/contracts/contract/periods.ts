/** The months, quarters and years of a contract. Allowances, caps, obligations, fees and reports all count by them. */

import { addDays, addMonths, dateAt, daysIn, earlier, later, spanOf } from '../../time/dates.ts';
import type { DateRange } from '../../time/rules.ts';
import type { Per } from '../entitlement/rules.ts';
import type { Contract, InstalmentPeriod } from './rules.ts';

export type PeriodTerms = Pick<Contract, 'from' | 'to' | 'timeZone' | 'periods'>;

/** `from` and `to` are the days of the period that lie within the term. */
export type ContractPeriod = DateRange & {
  /** `2026`, `2026-Q1` or `2026-03` if it is a calendar period, otherwise `2026-02-15..2026-05-14`. */
  name: string;
  per: Per;
  /** Before it is cut to the term. The name follows these dates, so that an early end renames nothing. */
  whole: DateRange;
  startsAt: number;
  /** The first instant after `to`. */
  endsAt: number;
};

/** A lump sum covers at most ten years, because a term may be open-ended. */
export const monthsPer: Record<InstalmentPeriod, number> = {
  year: 12,
  'half-year': 6,
  quarter: 3,
  month: 1,
  once: 120,
};

const monthNumber = (date: string): number => Number(date.slice(0, 4)) * 12 + Number(date.slice(5, 7)) - 1;

const wholePeriodOn = (
  terms: Pick<PeriodTerms, 'from' | 'periods'>,
  months: number,
  date: string,
): DateRange => {
  const anchor = terms.periods === 'calendar' ? `${terms.from.slice(0, 4)}-01-01` : terms.from;
  let index = Math.floor((monthNumber(date) - monthNumber(anchor)) / months);
  if (addMonths(anchor, index * months) > date) index -= 1;
  return {
    from: addMonths(anchor, index * months),
    to: addDays(addMonths(anchor, (index + 1) * months), -1),
  };
};

const nameOf = (per: Per, { from, to }: DateRange): string => {
  const month = monthNumber(from) % 12;
  const isCalendar = from.endsWith('-01') && addDays(to, 1).endsWith('-01') && month % monthsPer[per] === 0;
  if (!isCalendar) return `${from}..${to}`;
  if (per === 'quarter') return `${from.slice(0, 4)}-Q${month / 3 + 1}`;
  return from.slice(0, per === 'year' ? 4 : 7);
};

/** A date outside the term belongs to the nearest period, as the due date of a ticket from the last day does. */
export const periodOn = (terms: PeriodTerms, per: Per, date: string): ContractPeriod => {
  const whole = wholePeriodOn(terms, monthsPer[per], later(terms.from, earlier(date, terms.to)));
  const range = overlapOf(whole, terms);
  return { name: nameOf(per, whole), per, whole, ...range, ...spanOf(terms.timeZone, range) };
};

export const periodAt = (terms: PeriodTerms, per: Per, at: number): ContractPeriod =>
  periodOn(terms, per, dateAt(terms.timeZone, at));

/** Cuts `range` at the boundaries of the contract's periods of so many months. */
export const splitRange = (
  terms: Pick<PeriodTerms, 'from' | 'periods'>,
  months: number,
  range: DateRange,
): DateRange[] => {
  const parts: DateRange[] = [];
  // A term may end on 9999-12-31, after which dates no longer sort as text.
  for (let from = range.from; from <= range.to && from < '9998';) {
    const to = earlier(wholePeriodOn(terms, months, from).to, range.to);
    parts.push({ from, to });
    from = addDays(to, 1);
  }
  return parts;
};

/** Its `to` is before its `from` if the two have no day in common. */
export const overlapOf = (a: DateRange, b: DateRange): DateRange => ({
  from: later(a.from, b.from),
  to: earlier(a.to, b.to),
});

/** The latest period that is over at `at`. */
export const lastEndedPeriod = (terms: PeriodTerms, per: Per, at: number): ContractPeriod | undefined => {
  const current = periodAt(terms, per, at);
  if (current.endsAt <= at) return current;
  return current.from === terms.from ? undefined : periodOn(terms, per, addDays(current.from, -1));
};

/** The periods of the term that overlap `range`, oldest first. A term may be open-ended, so pass a bounded range. */
export const periodsIn = (terms: PeriodTerms, per: Per, range: DateRange): ContractPeriod[] =>
  splitRange(terms, monthsPer[per], overlapOf(range, terms)).map(({ from }) => periodOn(terms, per, from));

/**
 * The share of a whole period's `amount` that falls on the days of `part`. Both ends are rounded as running totals,
 * so the parts of a period always add up to `amount`.
 */
export const prorate = (amount: number, whole: DateRange, part: DateRange): number => {
  const days = BigInt(daysIn(whole));
  const through = (to: string): bigint =>
    (2n * BigInt(amount) * BigInt(daysIn({ from: whole.from, to })) + days) / (2n * days);
  return Number(through(part.to) - through(addDays(part.from, -1)));
};

/** An allowance or cap for one period. Only calendar periods are prorated: an early end takes back nothing. */
export const amountIn = (terms: PeriodTerms, amount: number, period: ContractPeriod): number =>
  terms.periods === 'calendar' ? prorate(amount, period.whole, period) : amount;
