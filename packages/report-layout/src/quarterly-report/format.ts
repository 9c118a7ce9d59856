/** Formats the values of a quarterly report in one language and in the contract's time zone. */

import { formatDuration } from '@perennial/compose/duration';
import { localAt } from '@perennial/domain/calendar/zone';
import { percentText } from '@perennial/domain/metrics/percent';
import type { MetricUnit, Words } from '@perennial/domain/metrics/rules';
import type { QuarterNames } from '@perennial/domain/quarterly-report/rules';
import { labelOrId } from '@perennial/messages/labels';
import { moneyText } from '@perennial/messages/money';
import { quarterlyMessages } from '@perennial/messages/quarterly-report';
import type { Locale } from '@perennial/messages/translate';

/** `names`: as the registers had them when the report was made. */
export const formatter = (lang: Locale, timeZone: string, names: QuarterNames = {}) => {
  const count = (n: number): string => n.toLocaleString('en');
  const money = (amount: number, currency: string): string => moneyText(amount, currency, lang);
  const span = (ms: number): string => formatDuration(Math.floor(ms / 60_000) * 60_000, lang);
  const localized = ({ zh, en }: Words): string => (lang === 'zh-CN' ? zh : en);
  return {
    lang,
    t: quarterlyMessages(lang),
    localized,
    /** An unknown id is returned unchanged. */
    name: (kind: string, id: string): string => {
      const known = names[`${kind}/${id}`];
      return known ? localized(known) : id;
    },
    count,
    money,
    span,
    percent: percentText,
    at: (instant: number): string =>
      new Date(localAt(timeZone, instant)).toISOString().slice(0, 16).replace('T', ' '),
    clock: (name: string): string => labelOrId(lang, 'clock', name),
    value: (unit: MetricUnit, value: number, currency = ''): string => {
      switch (unit) {
        case 'count':
        case 'units':
          return count(value);
        case 'percent':
          return percentText(value);
        case 'duration':
          return span(value);
        case 'money':
          return money(value, currency);
      }
    },
  };
};
export type Formatter = ReturnType<typeof formatter>;
