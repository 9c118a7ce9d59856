import type { Locale } from '@perennial/messages/translate';
import { Temporal } from 'temporal-polyfill';

/** `2026-01-05 09:00 (UTC+08:00)`: unmistakable in both languages. */
export const formatInstant = (at: number, timeZone: string): string => {
  const local = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(timeZone);
  return `${local.toPlainDate()} ${local.toPlainTime().toString({ smallestUnit: 'second' })} (UTC${local.offset})`;
};

/** A deadline in the next days. Chinese readers assume Beijing time, so they get `1月5日 09:00`, with any other offset named. */
export const formatDeadline = (at: number, timeZone: string, locale: Locale): string => {
  if (locale === 'en') return formatInstant(at, timeZone);
  const local = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(timeZone);
  const text = `${local.month}月${local.day}日 ${local.toPlainTime().toString({ smallestUnit: 'minute' })}`;
  return local.offset === '+08:00' ? text : `${text} (UTC${local.offset})`;
};
