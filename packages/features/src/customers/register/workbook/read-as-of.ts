/** The day as of which a workbook's sums hold. */
import { halfWidth } from '@perennial/domain/input/half-width';
import { addDays, addMonths } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { inDigits } from '@perennial/tabular/date-cell';
import { parseDateTime } from '@perennial/tabular/dates';
import type { Row } from './read.ts';
import { type Reading, readDate } from './read-term.ts';

/** The day on which a sheet was prepared counts only if it names no other. */
const labels = [
  /(?:截[至止]到?|as (?:of|at))(?:日期|时间|日)?/gi,
  /(?:统计|制表|填表|更新|对账)(?:日期|时间|于)|updated/gi,
];

/** A date, or the end of a month or year, at the start of `text`. */
const dayAtStart = (text: string, { dateOrder }: Reading): string | undefined => {
  const [date] =
    /^(?:\d{1,4} ?[-/.年] ?\d\d? ?[-/.月] ?\d{1,4}日?|\d{8}|\d\d? [a-z]+ \d{4}|[a-z]+ \d\d?, \d{4})/i.exec(
      text,
    ) ?? [];
  if (date) {
    const parsed = parseDateTime(date, dateOrder);
    return 'fault' in parsed ? undefined : parsed.date;
  }
  const [, year, month = '12'] = /^(20\d\d)年(?:(0?[1-9]|1[0-2])月|年?[底末])/.exec(text) ?? [];
  return year && addDays(addMonths(`${year}-${month.padStart(2, '0')}-01`, 1), -1);
};

const daysIn = (title: string, reading: Reading): string[] => {
  const text = inDigits(halfWidth(title));
  const found = labels.map((label) =>
    text
      .split(label)
      .slice(1)
      .flatMap((rest) => dayAtStart(rest.replace(/^[\s:]+/, ''), reading) ?? []),
  );
  return [...new Set(found.find((days) => days.length > 0))];
};

/** Undefined if neither the request nor the title gives one that can be right. */
export const readAsOf = (title: string, rows: Row[], reading: Reading): string | undefined => {
  const { asOf, today, note, fail } = reading;
  if (asOf) return asOf > today ? fail('', msg('opening.moneyInFuture'), 'range') : asOf;
  const [date, other] = daysIn(title, reading);
  if (!date) return undefined;
  const quiet = { ...reading, fail: () => undefined };
  const isStale = rows.some((row) => (readDate(row, 'paidOn', quiet) ?? date) > date);
  if (other || isStale || date > today) return note('', msg('workbook.titleDateDoubted', { date }));
  note('', msg('workbook.titleDate', { date }));
  return date;
};
