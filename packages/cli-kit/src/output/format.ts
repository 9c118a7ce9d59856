/** Formats single values. A missing value is an empty string. */

import { oneLine } from '@perennial/domain/text/rules';
import { formatDuration as durationText } from '@perennial/messages/format/duration';
import { amountText } from '@perennial/messages/format/money';
import { dateText, secondText } from '@perennial/messages/format/time';
import { locale, timeZone } from '../language.ts';

/** `2026-01-05 09:00:00`. Text that is not a timestamp is returned unchanged. */
export const formatTime = (time: string | number | null | undefined, zone = timeZone()): string => {
  const at = new Date(time ?? '').getTime();
  return Number.isNaN(at) ? String(time ?? '') : secondText(at, zone);
};

/** `2026-01-05` */
export const formatDate = (at: string): string => dateText(at, timeZone());

export const twoDigits = (n: number): string => String(n).padStart(2, '0');

export const formatDuration = (ms: number | undefined): string =>
  ms === undefined ? '' : durationText(ms, locale());

export const formatCount = (count: number | undefined): string => count?.toLocaleString('en') ?? '';

/** From minor units. */
export const formatMoney = (minor: number | undefined, currency = 'CNY'): string =>
  minor === undefined ? '' : amountText(minor, currency, locale()).replaceAll('\u00a0', ' ');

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
