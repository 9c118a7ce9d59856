/** How a quarterly report's figures are written in one language, by the contract's wall clock. */
import { localAt } from '@perennial/domain/calendar/zone';
import type { MetricUnit, Words } from '@perennial/domain/metrics/rules';
import type { QuarterNames } from '@perennial/domain/quarterly-report/rules';
import { clockNames } from '@perennial/domain/sla/rules';
import { formatDuration } from '@perennial/i18n/format';
import { messages } from '@perennial/i18n/locales';
import { type QuarterlyWord, quarterlyWord } from '@perennial/i18n/quarterly-report/words';
import type { Locale } from '@perennial/messages/translate';

/** `names`: as the registers had them when the report was made. */
export const sayer = (lang: Locale, timeZone: string, names: QuarterNames = {}) => {
  const count = (n: number): string => n.toLocaleString('en');
  /** Minor units, as money of that currency is written. */
  const money = (amount: number, currency: string): string => {
    const format = new Intl.NumberFormat(lang, { style: 'currency', currency, currencyDisplay: 'code' });
    return format.format(amount / 10 ** (format.resolvedOptions().maximumFractionDigits ?? 2));
  };
  const span = (ms: number): string => formatDuration(Math.floor(ms / 60_000) * 60_000, lang);
  const of = ({ zh, en }: Words): string => (lang === 'zh-CN' ? zh : en);
  return {
    lang,
    word: (word: QuarterlyWord): string => quarterlyWord(lang, word),
    of,
    /** An id that no register knew stands for itself. */
    name: (kind: string, id: string): string => {
      const known = names[`${kind}/${id}`];
      return known ? of(known) : id;
    },
    count,
    money,
    span,
    percent: (value: number): string => `${value.toFixed(3)} %`,
    at: (instant: number): string =>
      new Date(localAt(timeZone, instant)).toISOString().slice(0, 16).replace('T', ' '),
    /** A contract's own clocks bear the name it gave them. */
    clock: (name: string): string => {
      const known = clockNames.find((one) => one === name);
      return known ? messages[lang].clock[known] : name;
    },
    value: (unit: MetricUnit, value: number, currency = ''): string => {
      switch (unit) {
        case 'count':
        case 'units':
          return count(value);
        case 'percent':
          return `${value.toFixed(3)} %`;
        case 'duration':
          return span(value);
        case 'money':
          return money(value, currency);
      }
    },
  };
};
export type Sayer = ReturnType<typeof sayer>;
