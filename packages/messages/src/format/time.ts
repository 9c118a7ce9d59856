/**
 * Formats dates and times. It uses only `Intl`, because loading the calendar library would slow down the start of the
 * CLI and the console.
 */
import type { Locale } from '../translate.ts';

/** Epoch milliseconds, or ISO 8601 with an offset. */
type Instant = number | string;

/** Building a format takes about a hundred times as long as using it. */
const formats = new Map<string, Intl.DateTimeFormat>();

const formatted = (at: Instant, tag: string, options: Intl.DateTimeFormatOptions): string => {
  const key = `${tag} ${Object.entries(options)}`;
  const format = formats.get(key) ?? new Intl.DateTimeFormat(tag, options);
  formats.set(key, format);
  return format.format(new Date(at));
};

/** `2026-01-05 09:00:00`. The Swedish format is ISO 8601 with a space. */
export const secondText = (at: Instant, timeZone: string): string =>
  formatted(at, 'sv-SE', { dateStyle: 'short', timeStyle: 'medium', timeZone });

/** `2026-01-05 09:00` */
export const minuteText = (at: Instant, timeZone: string): string => secondText(at, timeZone).slice(0, -3);

/** `2026-01-05` */
export const dateText = (at: Instant, timeZone: string): string => secondText(at, timeZone).slice(0, -9);

export const todayIn = (timeZone: string): string => dateText(Date.now(), timeZone);

/** `UTC+08:00` */
const offsetText = (at: Instant, timeZone: string): string => {
  const [, offset = '+00:00'] =
    /GMT(.+)?$/.exec(formatted(at, 'en', { timeZoneName: 'longOffset', timeZone })) ?? [];
  return `UTC${offset}`;
};

/** Chinese readers assume Beijing time, so only another offset is named for them. */
const withOffset = (text: string, at: Instant, timeZone: string, locale: Locale): string => {
  const offset = offsetText(at, timeZone);
  return locale === 'zh-CN' && offset === 'UTC+08:00' ? text : `${text} (${offset})`;
};

/** `2026-01-05 09:00:00 (UTC+08:00)`, in both languages. */
export const formatInstant = (at: Instant, timeZone: string): string =>
  withOffset(secondText(at, timeZone), at, timeZone, 'en');

/** `2026-01-05 09:00 (UTC+08:00)`, or `2026-01-05 09:00` in Chinese. */
export const timeText = (at: Instant, timeZone: string, locale: Locale): string =>
  withOffset(minuteText(at, timeZone), at, timeZone, locale);

/** A deadline in the next days. Chinese leaves out the year: `1月5日 09:00`. */
export const formatDeadline = (at: Instant, timeZone: string, locale: Locale): string => {
  if (locale === 'en') return formatInstant(at, timeZone);
  const [, month, day, time] = minuteText(at, timeZone).split(/[- ]/);
  return withOffset(`${Number(month)}月${Number(day)}日 ${time}`, at, timeZone, locale);
};

const time = { hour: '2-digit', minute: '2-digit' } as const;
const day = { month: 'short', day: 'numeric' } as const;

const styles = {
  month: { month: 'short' },
  yearMonth: { year: 'numeric', month: 'short' },
  weekday: { weekday: 'short' },
  day,
  date: { year: 'numeric', ...day },
  time,
  seconds: { ...time, second: '2-digit' },
  dayTime: { ...day, ...time },
  dateTime: { year: 'numeric', ...day, ...time },
  dateSeconds: { year: 'numeric', ...day, ...time, second: '2-digit' },
} as const satisfies Record<string, Intl.DateTimeFormatOptions>;

export type DateStyle = keyof typeof styles;

/** With names of months, such as `5 Jan 2026, 09:00`. For a calendar date, leave out `timeZone`. */
export const readableDate = (
  at: Instant,
  style: DateStyle,
  locale: Locale,
  { timeZone = 'UTC', namesZone = false } = {},
): string =>
  formatted(at, locale === 'en' ? 'en-GB' : locale, {
    ...styles[style],
    timeZone,
    ...(namesZone && { timeZoneName: 'shortOffset' }),
  });

/** `index` is 0 for Monday. 1 January 2024 was one. */
export const weekdayName = (index: number, locale: Locale): string =>
  readableDate(Date.UTC(2024, 0, 1 + index), 'weekday', locale);
