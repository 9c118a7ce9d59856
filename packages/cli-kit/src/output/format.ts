/** Formats single values. A missing value is an empty string. */

import { oneLine } from '@perennial/domain/text/rules';
import { locale, t, timeZone } from '../language.ts';

/** `2026-01-05 09:00:00`. Text that is not a timestamp is returned unchanged. */
export const formatTime = (time: string | number | null | undefined, zone = timeZone()): string => {
  const date = new Date(time ?? '');
  if (Number.isNaN(date.getTime())) return String(time ?? '');
  // The Swedish format is ISO 8601 with a space.
  return new Intl.DateTimeFormat('sv-SE', { dateStyle: 'short', timeStyle: 'medium', timeZone: zone }).format(
    date,
  );
};

export const twoDigits = (n: number): string => String(n).padStart(2, '0');

/** `2d 03h`, `1h 05m` or `-4m 09s`. Never rounds up. */
export const formatDuration = (ms: number | undefined): string => {
  if (ms === undefined) return '';
  const seconds = Math.floor(Math.abs(ms) / 1000);
  const days = Math.floor(seconds / 86_400);
  const hours = Math.floor(seconds / 3600) % 24;
  const minutes = Math.floor(seconds / 60) % 60;
  const sign = ms < 0 && seconds > 0 ? '-' : '';
  if (days > 0) return sign + t('output.days', { days, hours: twoDigits(hours) });
  if (hours > 0) return sign + t('output.hours', { hours, minutes: twoDigits(minutes) });
  return sign + t('output.minutes', { minutes, seconds: twoDigits(seconds % 60) });
};

export const formatCount = (count: number | undefined): string => count?.toLocaleString('en') ?? '';

/** `CNY 10,000.00` from minor units. */
export const formatMoney = (minor: number | undefined, currency = 'CNY'): string => {
  if (minor === undefined) return '';
  const format = new Intl.NumberFormat('en', { style: 'currency', currency, currencyDisplay: 'code' });
  const decimals = format.resolvedOptions().maximumFractionDigits ?? 2;
  return format.format(minor / 10 ** decimals).replaceAll('\u00a0', ' ');
};

/** A value of any type, such as a field of a user's row. */
export const formatValue = (value: unknown): string => {
  if (value === undefined || value === null) return '';
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
};

export const versioned = ({ id, version }: { id: string; version: number }): string => `${id} v${version}`;

export const shortHash = (hash: string): string => hash.slice(0, 12);

type Part = string | false | null | undefined;

/** Joins the parts that are not empty. */
export const joined = (separator: string, ...parts: Part[]): string => parts.filter(Boolean).join(separator);

export const lines = (...parts: Part[]): string => joined('\n', ...parts);

export const paragraphs = (...parts: Part[]): string => joined('\n\n', ...parts);

/** `a: b: c` with the colon of the language, without the empty parts. */
export const labelled = (...parts: Part[]): string => joined(locale() === 'en' ? ': ' : '：', ...parts);

/** A title with indented items, or nothing if there are no items. */
export const section = (title: string, items: readonly string[] = []): string =>
  items.length === 0 ? '' : lines(title, ...items.map((item) => `  ${oneLine(item)}`));
