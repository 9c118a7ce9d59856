/** Dates, ranges and lists as notices write them: `2027-02-05~2027-02-13`, `2月5日（周五）至13日`, `2027/1/31、2/14`. */
import { dateOf, dayOf } from '@perennial/domain/contracts/calendar/dates';
import { halfWidth } from '@perennial/domain/input/half-width';
import { type Message, msg } from '@perennial/messages/message';
import { parseDateCell } from '@perennial/tabular/date-cell';
import type { DateFault, DateOrder } from '@perennial/tabular/dates';

export type DateContext = { year?: number | undefined; order?: DateOrder | undefined };

const monthAndDay = /^(\d{1,2})\s*[月/.-]\s*(\d{1,2})\s*[日号]?$/;
const dayOnly = /^(\d{1,2})\s*[日号]?$/;
const rangeMark = /\s*(?:~|至|到|\.\.+|\bto\b|-+)\s*/gi;
const maxDays = 366;

const fault = (message: Message): DateFault => ({ fault: { code: 'date', ...message } });

/** A date may leave out the year and month of the one `before` it. */
const oneDate = (text: string, { year, order }: DateContext, before?: string): string | DateFault => {
  const short = monthAndDay.exec(text);
  const day = before && dayOnly.exec(text)?.[1];
  let full = day ? `${before.slice(0, 7)}-${day}` : text;
  // Without 月, "1/5" is only unambiguous where it continues a date that has the year first.
  if (short && (text.includes('月') || (before && order !== 'dmy'))) {
    const wraps = before?.slice(5, 7) === '12' && Number(short[1]) === 1;
    const of = before ? Number(before.slice(0, 4)) + Number(wraps) : year;
    if (of === undefined) return fault(msg('holidays.noYear', { text }));
    full = `${of}-${short[1]}-${short[2]}`;
  }
  const parsed = parseDateCell(full, order);
  if ('fault' in parsed) return parsed;
  return parsed.time === undefined || parsed.time === '00:00:00'
    ? parsed.date
    : fault(msg('holidays.hasTime', { text }));
};

const span = (text: string, from: string, to: string): string[] | DateFault => {
  const [first = 0, last = 0] = [dayOf(from), dayOf(to)];
  if (last < first || last - first >= maxDays) return fault(msg('holidays.badRange', { text }));
  return Array.from({ length: last - first + 1 }, (_, i) => dateOf(first + i));
};

const rangeIn = (text: string, context: DateContext, before?: string): string[] | DateFault => {
  const single = oneDate(text, context, before);
  if (typeof single === 'string') return [single];
  let failure = single;
  // A hyphen may be part of a date or stand between two, so each is tried.
  for (const { 0: mark, index } of text.matchAll(rangeMark)) {
    const from = oneDate(text.slice(0, index), context, before);
    const to = typeof from === 'string' ? oneDate(text.slice(index + mark.length), context, from) : from;
    if (typeof to === 'string' && typeof from === 'string') return span(text, from, to);
    if (typeof to !== 'string' && mark !== '-') failure = to;
  }
  return failure;
};

/** Returns each day as YYYY-MM-DD. */
export const datesIn = (written: string, context: DateContext): string[] | DateFault => {
  const text = halfWidth(written.slice(0, 500))
    .replaceAll(/\([^()]*\)/g, '')
    .replaceAll('〜', '~')
    .trim();
  const whole = rangeIn(text, context);
  const parts = text.split(/\s*[、,;\n]\s*/).filter((part) => part !== '');
  if (Array.isArray(whole) || parts.length < 2) return whole;
  const dates: string[] = [];
  for (const part of parts) {
    const some = rangeIn(part, context, dates.at(-1));
    if (!Array.isArray(some)) return some;
    dates.push(...some);
  }
  return dates;
};
