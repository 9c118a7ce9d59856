/** Turns the rows of a holiday file into checked days. */
import { dayOf, weekdayOf } from '@perennial/domain/contracts/calendar/dates';
import type { FieldFault } from '@perennial/domain/errors';
import { type Message, messageOf, msg } from '@perennial/messages/message';
import { type DateOrder, dateOrderOf } from '@perennial/tabular/dates';
import { placed } from '@perennial/tabular/error';
import { type DateContext, datesIn } from './date-ranges.ts';
import type { HolidayRow, HolidayRows } from './rows.ts';
import { type DayKind, kindOf, kindWords, makeUpNames, namesOf } from './words.ts';

export type HolidayDay = { date: string; kind: DayKind; name: string; nameZh: string };

const maxName = 100;

/** A notice's New Year holiday may begin in the last days of the year before. */
const isYearEnd = (date: string): boolean => date.slice(5) >= '12-24';

const belongsTo = (year: number, date: string): boolean =>
  date.startsWith(`${year}-`) || (date.startsWith(`${year - 1}-`) && isYearEnd(date));

/** The year of the first date that cannot be the start of next year's holiday. */
const yearOf = (rows: readonly HolidayRow[], context: DateContext): number | undefined => {
  const dates = rows.flatMap((row) => [datesIn(row.dates, context)].filter(Array.isArray).flat());
  const first: string | undefined = dates.find((date) => !isYearEnd(date)) ?? dates[0];
  return first === undefined ? undefined : Number(first.slice(0, 4));
};

const messages = {
  kind: (kind: string): Message => msg('holidays.badKind', { kind, kinds: kindWords }),
  name: msg('holidays.name', { max: maxName }),
  year: (date: string, year: number): Message => msg('holidays.otherYear', { date, year }),
  duplicate: (date: string, first: string): Message =>
    msg('calendar.duplicateDate', { date, earlier: first }),
  weekday: (date: string): Message => msg('holidays.weekday', { date }),
};

/** Returns all errors at once. `year` is undefined only if no row has a date. */
export const daysOf = (
  read: HolidayRows,
  asked: { year?: number | undefined; dateOrder?: DateOrder | undefined },
): { days: HolidayDay[]; year: number | undefined; errors: FieldFault[] } => {
  const order = asked.dateOrder ?? dateOrderOf(read.rows.map(({ dates }) => dates));
  const year = asked.year ?? read.year ?? yearOf(read.rows, { order });
  const errors = [...read.errors];
  if (read.year !== undefined && read.year !== year)
    errors.push({
      path: '/year',
      code: 'year',
      ...msg('holidays.fileYear', { found: read.year, year: String(year) }),
    });
  const days: HolidayDay[] = [];
  const seen = new Map<string, string>();
  for (const row of read.rows) {
    const line = /^\/line\/(\d+)$/.exec(row.path)?.[1];
    const refuse = (field: 'date' | 'kind' | 'name', code: string, fault: Message): void => {
      const cause = placed(row.places?.[field] ?? {}, fault);
      const message = line ? msg('table.atLine', { line, cause: messageOf(cause) }) : messageOf(cause);
      errors.push({ path: `${row.path}/${field}`, code, ...message });
    };
    const found = datesIn(row.dates, { year, order });
    const dates = Array.isArray(found) ? found : [];
    const kind = kindOf(row.kind);
    if ('fault' in found) refuse('date', found.fault.code, found.fault);
    if (!kind) refuse('kind', 'kind', messages.kind(row.kind));
    if ((kind === 'holiday' && row.name === '') || row.name.length > maxName)
      refuse('name', 'missing', messages.name);
    const foreign = dates.find((date) => !belongsTo(year ?? 0, date));
    if (foreign) refuse('date', 'year', messages.year(foreign, year ?? 0));
    const repeated = dates.find((date) => seen.has(date));
    if (repeated) refuse('date', 'duplicate', messages.duplicate(repeated, seen.get(repeated) ?? ''));
    const weekday = kind === 'make-up' && dates.find((date) => weekdayOf(dayOf(date) ?? 0) < 5);
    if (weekday) refuse('date', 'weekday', messages.weekday(weekday));
    for (const date of dates) {
      seen.set(date, row.path);
      if (kind)
        days.push({ date, kind, ...(kind === 'holiday' ? namesOf(row.name) : makeUpNames(row.name)) });
    }
  }
  return { days, year, errors };
};
