import type { DeliveryTranslate } from '@perennial/messages/delivery/pages';
import { minuteText } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';

export type Fact = { label: string; lines: string[]; files?: { name: string; path: string }[] };

export const maxLines = 50;

/** Empty lines are dropped, and so is a fact without lines. */
export const fact = (label: string, ...lines: (string | false | undefined)[]): Fact[] => {
  const given = lines.flatMap((line) => line || []);
  return given.length === 0 ? [] : [{ label, lines: given }];
};

/** The first `maxLines` lines, then the number of those left out. */
export const capped = (d: DeliveryTranslate, lines: string[], total = lines.length): string[] => {
  const shown = lines.slice(0, maxLines);
  return total > shown.length ? [...shown, d('basis.more', { count: total - shown.length })] : shown;
};

export const superseded = (d: DeliveryTranslate): Fact[] => fact(d('basis.note'), d('basis.superseded'));

export const timeText = (at: number | string): string => `${minuteText(at, defaultTimeZone)} (UTC+8)`;
