/** Dates and times as people and spreadsheets write them. */
import { instantOf } from '@perennial/domain/contracts/calendar/zone';
import { halfWidth } from '@perennial/domain/input/half-width';
import { type Message, msg } from '@perennial/messages/message';

/** For dates that end with the year: `dmy` reads 05/01/2026 as 5 January, `mdy` as 1 May. */
export const dateOrders = ['dmy', 'mdy'] as const;
export type DateOrder = (typeof dateOrders)[number];

export type DateTime = {
  /** YYYY-MM-DD */
  date: string;
  /** HH:MM:SS, with a fraction if the text has one. */
  time?: string;
  /** `Z` or ±HH:MM, if the text has one. */
  offset?: string;
};

export type DateFault = { fault: Message & { code: 'date' | 'ambiguousDate' } };

const pad = (n: number | string): string => String(n).padStart(2, '0');

const clock =
  /^(上午|下午|晚上|凌晨|早上|中午)?\s*(\d{1,2})(?:\s*[:时点]\s*(?:(\d{1,2})(?:\s*[:分]\s*(?:(\d{1,2})(\.\d+)?秒?)?)?)?|(?=\s*[ap]))\s*(?:([ap])\.?m\.?)?$/i;

/** Returns HH:MM:SS for `9:00`, `17:30:05`, `5:30 PM`, `下午5点30分`; undefined for anything else. */
export const parseTime = (given: string): string | undefined => {
  const match = clock.exec(halfWidth(given).trim().replace(/点半$/, ':30'));
  if (match === null) return undefined;
  const [, period, hours = '', minutes = '0', seconds = '0', fraction = '', meridiem] = match;
  let hour = Number(hours);
  if (meridiem !== undefined && hour > 12) return undefined;
  if (period === '晚上' && hour === 12) return undefined;
  const isPm = /p|下午|晚上/i.test(meridiem ?? period ?? '') || (period === '中午' && hour < 11);
  if (isPm && hour < 12) hour += 12;
  else if (hour === 12 && /a|上午|凌晨/i.test(meridiem ?? period ?? '')) hour = 0;
  if (hour > 23 || Number(minutes) > 59 || Number(seconds) > 59) return undefined;
  return `${pad(hour)}:${pad(minutes)}:${pad(seconds)}${fraction}`;
};

const months = 'january february march april may june july august september october november december'.split(
  ' ',
);
const monthNamed = (name: string): number =>
  months.findIndex((one) => one.startsWith(name.toLowerCase())) + 1;

const weekday =
  /\(?(?:(?:星期|周)[一二三四五六日天]|\b(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?\b[.,]?)\)?/i;
const yearFirst = /^(\d{4})\s*[-/.年]\s*(\d{1,2})\s*[-/.月]\s*(\d{1,2})(?!\d)\s*[日号]?/;
const compact = /^(\d{4})(\d\d)(\d\d)(?!\d)/;
const yearLast = /^(\d{1,2})([-/.])\s?(\d{1,2})\2\s?(\d{4})(?!\d)/;
const dayThenName = /^(\d{1,2})(?:st|nd|rd|th)?[-/. ]*([a-z]{3,9})[-/., ]+(\d{4})(?!\d)/i;
const nameThenDay = /^([a-z]{3,9})[-/. ]+(\d{1,2})(?:st|nd|rd|th)?[-/, ]+(\d{4})(?!\d)/i;
const zoneSuffix = /\s*(?:(?:UTC|GMT)?([+-])(\d{1,2})(?::?(\d\d))?|Z|UTC|GMT)$/i;

const clean = (text: string): string => halfWidth(text).replace(weekday, ' ').trim();

/** The order that a date proves by having a number above 12. */
const provenOrder = (text: string): DateOrder | undefined => {
  const [, first, , second] = yearLast.exec(text) ?? [];
  return Number(first) > 12 ? 'dmy' : Number(second) > 12 ? 'mdy' : undefined;
};

/** The order of day and month that a file's dates prove; undefined if none does, or if they contradict each other. */
export const dateOrderOf = (texts: Iterable<string>): DateOrder | undefined => {
  const proven = new Set<DateOrder | undefined>();
  for (const text of texts) proven.add(provenOrder(clean(text)));
  proven.delete(undefined);
  return proven.size === 1 ? [...proven][0] : undefined;
};

type Day = { year: number; month: number; day: number; length: number };

const dayIn = (text: string, order: DateOrder | undefined): Day | 'ambiguous' | undefined => {
  const of = (match: RegExpExecArray, year: number, month: number, day: number): Day => ({
    year: Number(match[year]),
    month: Number(match[month]) || monthNamed(match[month] ?? '?'),
    day: Number(match[day]),
    length: match[0].length,
  });
  let match = yearFirst.exec(text) ?? compact.exec(text);
  if (match) return of(match, 1, 2, 3);
  match = dayThenName.exec(text);
  if (match) return of(match, 3, 2, 1);
  match = nameThenDay.exec(text);
  if (match) return of(match, 3, 1, 2);
  match = yearLast.exec(text);
  if (!match) return undefined;
  const used = order ?? provenOrder(text);
  if (used === undefined && Number(match[1]) !== Number(match[3])) return 'ambiguous';
  return used === 'mdy' ? of(match, 4, 1, 3) : of(match, 4, 3, 1);
};

const exists = ({ year, month, day }: Day): boolean => {
  const date = new Date(Date.UTC(year, month - 1, day));
  return date.getUTCFullYear() === year && date.getUTCMonth() === month - 1 && date.getUTCDate() === day;
};

export const dateFault = (code: DateFault['fault']['code'], text: string): DateFault => ({
  fault: { code, ...msg(code === 'date' ? 'table.badDate' : 'table.ambiguousDate', { text }) },
});

/**
 * Reads ISO 8601, `2026/1/5 17:30`, `2026年1月5日`, `20260105`, `5 Jan 2026` and `05/01/2026`. The last form needs `order`
 * unless one of its numbers is above 12. Two-digit years are refused.
 */
export const parseDateTime = (given: string, order?: DateOrder): DateTime | DateFault => {
  const text = clean(given);
  const day = dayIn(text, order);
  if (day === 'ambiguous') return dateFault('ambiguousDate', given);
  if (day === undefined || !exists(day)) return dateFault('date', given);
  const date = `${day.year}-${pad(day.month)}-${pad(day.day)}`;
  const rest = text.slice(day.length).replace(/^[T,\s]+/i, '');
  if (rest === '') return { date };
  const zone = zoneSuffix.exec(rest);
  const time = parseTime(rest.slice(0, zone?.index));
  if (time === undefined) return dateFault('date', given);
  if (zone === null) return { date, time };
  const [, sign, hours = '', minutes = '00'] = zone;
  if (Number(hours) > 23 || Number(minutes) > 59) return dateFault('date', given);
  return { date, time, offset: sign === undefined ? 'Z' : `${sign}${pad(hours)}:${minutes}` };
};

/** ISO 8601 with an offset: the value's own, or else that of `timeZone` at the time. A bare date is midnight. */
export const instantText = ({ date, time = '00:00:00', offset }: DateTime, timeZone: string): string => {
  if (offset !== undefined) return `${date}T${time}${offset}`;
  const local = Date.parse(`${date}T${time}Z`);
  const minutes = Math.round((local - instantOf(timeZone, local)) / 60_000);
  const size = Math.abs(minutes);
  return `${date}T${time}${minutes < 0 ? '-' : '+'}${pad(Math.floor(size / 60))}:${pad(size % 60)}`;
};
