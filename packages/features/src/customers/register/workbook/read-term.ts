/** The dates of a row. */
import { endsOnAnniversary } from '@perennial/domain/contracts/contract/term-length';
import { halfWidth } from '@perennial/domain/input/half-width';
import { addDays, addMonths } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { msg } from '@perennial/messages/message';
import { inDigits, parseDateCell } from '@perennial/tabular/date-cell';
import type { Column } from './columns.ts';
import type { Findings } from './findings.ts';
import type { WorkbookOptions } from './options.ts';
import type { Row } from './read.ts';

/** `moneyOn` is the day as of which the sums hold, if it is known. */
export type Reading = Findings & WorkbookOptions & { today: string; moneyOn?: string };

/** For a cell that the import can do without. */
export const lenient = (reading: Reading): Reading => ({
  ...reading,
  fail: (cell, cause) => reading.note(cell, msg('workbook.cellIgnored', { cause })),
});

export const readDate = (
  row: Row,
  column: Column,
  { fail, dateOrder }: Reading,
  given = row.values[column],
): string | undefined => {
  if (given === undefined) return undefined;
  const parsed = parseDateCell(given, dateOrder);
  if (!('fault' in parsed) && /^(199|20)/.test(parsed.date)) return parsed.date;
  const code = 'fault' in parsed ? parsed.fault.code : 'date';
  return fail(
    row.cell(column),
    msg(code === 'date' ? 'table.badDate' : 'table.ambiguousDate', { text: given }),
    code,
  );
};

const monthsIn = (text: string): number | undefined => {
  const [, count, months] =
    /^(\d{1,2}(?:\.5)?)\s*(?:年|years?|(个?月|months?))$/i.exec(
      inDigits(text).replace('两', '2').replace(/^半/, '0.5'),
    ) ?? [];
  return count === undefined ? undefined : Number(count) * (months ? 1 : 12);
};

/** From two columns, or from one with both dates, the last day or a length. Undefined if the row has no valid term. */
export const readTerm = (
  row: Row,
  reading: Reading,
): (DateRange & { isStartAssumed: boolean }) | undefined => {
  const { fail, note, extraDay } = reading;
  const { values } = row;
  const term = values.from && values.to ? '' : halfWidth(values.term ?? '');
  const length = monthsIn(term);
  const parts = length
    ? []
    : term.split(/至|到|[~〜]|\bto\b|\s-+\s|(?<=.{8})-+(?=\d{4}\D?\d)/).filter(Boolean);
  const start = values.from
    ? readDate(row, 'from', reading)
    : parts.length > 1
      ? readDate(row, 'term', reading, parts[0])
      : undefined;
  const end = values.to
    ? readDate(row, 'to', reading)
    : parts.length > 0
      ? readDate(row, 'term', reading, parts.at(-1))
      : undefined;
  const from = start ?? (end && addMonths(addDays(end, 1), -(length ?? 12)));
  if (from === undefined) return undefined;
  const to = end ?? addDays(addMonths(from, length ?? 12), -1);
  const cell = row.cell('to', 'term', 'from');
  if (!end && !length) note(cell, msg('workbook.noEnd'));
  if (to < from) return fail(cell, msg('workbook.endsBeforeStart', { from, to }), 'order');
  const stated = monthsIn(halfWidth(values.term ?? ''));
  if (stated && ![to, addDays(to, 1)].includes(addMonths(from, stated)))
    note(row.cell('term'), msg('workbook.lengthDiffers'));
  const hasExtraDay = endsOnAnniversary({ from, to });
  if (hasExtraDay && !extraDay) fail(cell, msg('workbook.extraDay'), 'extraDay');
  const drops = hasExtraDay && extraDay !== 'keep';
  if (drops) note(cell, msg('workbook.dayDropped'));
  return { from, to: drops ? addDays(to, -1) : to, isStartAssumed: !start && !length };
};
