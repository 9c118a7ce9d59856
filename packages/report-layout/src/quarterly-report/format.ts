/** Formats the values of a quarterly report in one language and in the contract's time zone. */

import { periodText } from '@perennial/compose/period';
import { attainmentText, noneText } from '@perennial/compose/unmeasured';
import { percentText } from '@perennial/domain/contracts/metrics/percent';
import type { MetricUnit, Words } from '@perennial/domain/contracts/metrics/rules';
import type { Unmeasured } from '@perennial/domain/contracts/opening/rules';
import type { QuarterNames } from '@perennial/domain/contracts/quarterly-report/rules';
import { quarterlyMessages } from '@perennial/messages/contracts/quarterly-report';
import { formatDuration } from '@perennial/messages/format/duration';
import { amountText } from '@perennial/messages/format/money';
import { listText, localTitle, type Titled } from '@perennial/messages/format/name';
import { minuteText } from '@perennial/messages/format/time';
import { zoneName } from '@perennial/messages/format/zone';
import { labelOrId } from '@perennial/messages/labels';
import { layoutMessages } from '@perennial/messages/platform/report-layout';
import { inLocale, type Locale } from '@perennial/messages/translate';

/** `names`: as the registers had them when the report was made. */
export const formatter = (
  lang: Locale,
  timeZone: string,
  names: QuarterNames = {},
  unmeasured?: Unmeasured,
) => {
  const count = (n: number): string => n.toLocaleString('en');
  const money = (amount: number, currency: string): string => amountText(amount, currency, lang);
  const span = (ms: number): string =>
    formatDuration(ms < 60_000 ? ms : Math.floor(ms / 60_000) * 60_000, lang);
  const localized = (words: Words): string => inLocale(words, lang);
  const l = layoutMessages(lang);
  return {
    lang,
    l,
    period: (name: string): string => periodText(name, lang),
    contract: (of: Titled & { version: number }): string =>
      l('contractVersion', { title: localTitle(of, lang) ?? l('untitledContract'), version: of.version }),
    list: (items: readonly string[]): string => listText(items, lang),
    zone: zoneName(timeZone, lang),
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
    attainment: (pct: number): string => attainmentText(pct, unmeasured, lang),
    /** A sentence that says that nothing happened, as far as the records can show it. */
    none: (text: string): string => noneText(unmeasured, lang) ?? text,
    at: (instant: number): string => minuteText(instant, timeZone),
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
