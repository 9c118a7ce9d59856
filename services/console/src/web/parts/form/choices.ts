import { weekdayName } from '@perennial/messages/format/time';
import type { Locale } from '@perennial/messages/translate';
import type { Choice } from './fields.ts';

export const choicesOf = <T extends string>(
  values: readonly T[],
  labelOf: (value: T) => string = String,
): Choice[] => values.map((value) => ({ value, label: labelOf(value) }));

export const timeZones = (): Choice[] =>
  choicesOf([...new Set([...Intl.supportedValuesOf('timeZone'), 'UTC'])]);

/** Each language is named in itself. */
export const languages: readonly Choice[] = [
  { value: 'zh-CN', label: '简体中文' },
  { value: 'en', label: 'English' },
];

/** Weekday names from `mon` to `sun`. */
export const weekdayChoices = (locale: Locale): Choice[] =>
  ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'].map((value, i) => ({
    value,
    label: weekdayName(i, locale),
  }));

export const databaseEngines: readonly Choice[] = [
  { value: 'postgresql', label: 'PostgreSQL' },
  { value: 'mysql', label: 'MySQL / MariaDB' },
];
