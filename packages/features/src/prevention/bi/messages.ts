/** The texts of ERP metrics and dashboards that reports, mail, the CLI and the console share. */
import { defineMessages, type Locale, type Translate } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const biMessages = defineMessages(en.texts, zhCN.texts);
export const biPages = defineMessages(en.pages, zhCN.pages);
export type BiText = Translate<typeof en.texts>;

type Code = keyof typeof en.texts;
type After<Prefix extends string, C = Code> = C extends `${Prefix}.${infer Rest}` ? Rest : never;
type MetricId<C = Code> = C extends `${infer Id}.definition` ? Id : never;

const digits = { percent: 1, hours: 1, count: 0, turns: 2, amount: 2, quantity: 2 };

/** Rounded towards zero, so that 99.99 never reads as 100. A small value gets more digits, so that it never reads as 0. */
export const valueText = (t: BiText, unit: After<'unit'>, value: number | null): string => {
  if (value === null) return '–';
  const isSmall = value !== 0 && Math.abs(value) < 10 ** -digits[unit];
  const precision = isSmall
    ? { maximumSignificantDigits: 1 }
    : { maximumFractionDigits: digits[unit], minimumFractionDigits: unit === 'amount' ? digits.amount : 0 };
  return t(`unit.${unit}`, { value: value.toLocaleString('en', { ...precision, roundingMode: 'trunc' }) });
};

/** An exact decimal, which may have more digits than a JavaScript number. */
export const sumText = (sum: string | null): string =>
  sum === null ? '–' : new Intl.NumberFormat('en', { maximumFractionDigits: 2 }).format(sum as `${number}`);

export const chartTitle = (
  t: BiText,
  { metric, by, title }: { metric: MetricId; by: After<'by'>; title?: string | undefined },
): string =>
  title ??
  (by === 'month' ? t(`${metric}.name`) : t('titleBy', { metric: t(`${metric}.name`), by: t(`by.${by}`) }));

export const filtersText = (t: BiText, filters: Partial<Record<After<'by'>, string | undefined>>): string =>
  (Object.keys(filters) as After<'by'>[])
    .map((name) => `${t(`by.${name}`)}: ${filters[name] || t('noLabel')}`)
    .join(' · ');

type Noted = { state: After<'state'>; skipped: number; ignored: readonly After<'by'>[] };

/** Why a figure has no value, or what to know about the one that it has. */
export const figureNotes = (t: BiText, { state, skipped, ignored }: Noted): string[] => [
  ...(state === 'ok' ? [] : [t(`state.${state}`)]),
  ...(skipped > 0 ? [t('skipped', { n: skipped })] : []),
  ...(ignored.length > 0
    ? [t('ignored', { names: ignored.map((name) => t(`by.${name}`)).join(' / ') })]
    : []),
];

export const inBoth = (textOf: (t: BiText, locale: Locale) => string): { zh: string; en: string } => ({
  zh: textOf(biMessages('zh-CN'), 'zh-CN'),
  en: textOf(biMessages('en'), 'en'),
});

export const targetText = (
  t: BiText,
  { unit, better }: { unit: After<'unit'>; better: 'higher' | 'lower' },
  target: number | undefined,
): string =>
  target === undefined
    ? ''
    : `${better === 'higher' ? '≥' : '≤'} ${t(`unit.${unit}`, { value: `${target}` })}`;
