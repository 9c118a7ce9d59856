/** Periods and delivery times, in days of a site's calendar. */
import { dateOf, dayMs, dayOf, weekdayOf } from '@perennial/domain/contracts/calendar/dates';
import type { Days, PeriodPreset } from '../rules.ts';

/** Months since January of year 0. */
const monthOf = (date: string): number => Number(date.slice(0, 4)) * 12 + Number(date.slice(5, 7)) - 1;
const firstDay = (month: number): number => Date.UTC(Math.floor(month / 12), month % 12) / dayMs;
const months = (first: number, count: number): Days => ({
  from: dateOf(firstDay(first)),
  to: dateOf(firstDay(first + count) - 1),
});

const presets: Record<PeriodPreset, (month: number) => Days> = {
  'this-month': (month) => months(month, 1),
  'last-month': (month) => months(month - 1, 1),
  'this-quarter': (month) => months(month - (month % 3), 3),
  'last-quarter': (month) => months(month - (month % 3) - 3, 3),
  'this-year': (month) => months(month - (month % 12), 12),
  'last-year': (month) => months(month - (month % 12) - 12, 12),
  'last-3-months': (month) => months(month - 2, 3),
  'last-6-months': (month) => months(month - 5, 6),
  'last-12-months': (month) => months(month - 11, 12),
};

/** Returns undefined if `period` names none. */
export const daysOf = (period: string, today: string): Days | undefined => {
  if (Object.hasOwn(presets, period)) return presets[period as PeriodPreset](monthOf(today));
  const [, year, quarter, month] = /^([12]\d{3})(?:-Q([1-4])|-(0[1-9]|1[0-2]))?$/.exec(period) ?? [];
  const january = Number(year) * 12;
  if (quarter) return months(january + (Number(quarter) - 1) * 3, 3);
  if (year) return month ? months(january + Number(month) - 1, 1) : months(january, 12);
  const [, from = '', to = ''] = /^([12][\d-]{9})\.\.([12][\d-]{9})$/.exec(period) ?? [];
  return dayOf(from) !== undefined && dayOf(to) !== undefined && from <= to ? { from, to } : undefined;
};

export const lengthOf = ({ from, to }: Days): number => (dayOf(to) ?? 0) - (dayOf(from) ?? 0) + 1;

/** The months that the period touches, each cut to it. */
export const monthsOf = ({ from, to }: Days): (Days & { month: string })[] =>
  Array.from({ length: monthOf(to) - monthOf(from) + 1 }, (_, i) => {
    const whole = months(monthOf(from) + i, 1);
    return {
      month: whole.from.slice(0, 7),
      from: whole.from < from ? from : whole.from,
      to: whole.to > to ? to : whole.to,
    };
  });

export const isDeliveryDay = ({ every, day }: { every: string; day: number }, epochDay: number): boolean =>
  every === 'day' || (every === 'week' ? weekdayOf(epochDay) + 1 : Number(dateOf(epochDay).slice(8))) === day;

/** The last two months that the period has in full. Part of a month does not compare with a whole one. */
export const lastWholeMonths = <G extends { label: string }>(groups: readonly G[], { from, to }: Days): G[] =>
  groups
    .filter(({ label }) => {
      const whole = daysOf(label, to);
      return whole !== undefined && from <= whole.from && whole.to <= to;
    })
    .slice(-2);
