/** The texts of health checks that reports, mail, the CLI and the console share. */
import { minCalls } from '@perennial/domain/prevention/probe/built-in-queries';
import { defineMessages, type Locale, type Translate } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const healthCheckMessages = defineMessages(en.texts, zhCN.texts);
export const healthCheckPages = defineMessages(en.pages, zhCN.pages);

type Suffix<Prefix extends string, Code = keyof typeof en.texts> = Code extends `${Prefix}.${infer Rest}`
  ? Rest
  : never;

const isBuiltIn = (id: string): id is Suffix<'item'> => `item.${id}` in en.texts;

export const itemName = (
  { id, name }: { id: string; name?: { zh: string; en: string } | undefined },
  locale: Locale,
): string =>
  name?.[locale === 'en' ? 'en' : 'zh'] ?? (isBuiltIn(id) ? healthCheckMessages(locale)(`item.${id}`) : id);

type Result = {
  outcome: Suffix<'outcome'>;
  note?: Suffix<'note'> | undefined;
  date?: string | undefined;
  unit?: string | undefined;
  coverage?: { observedMs: number; periodMs: number } | undefined;
} & Partial<Record<'value' | 'min' | 'max', number | undefined>>;

const timeUnits = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
] as const;

const durationText = (t: Translate<typeof en.texts>, ms: number): string => {
  const [unit, size] = timeUnits.find(([, length]) => ms >= length) ?? (['s', 1_000] as const);
  return t(`unit.${unit}`, { value: String(Math.floor((10 * ms) / size) / 10) });
};

/** An item's value against its bounds, its note and its coverage. */
export const resultText = (
  { outcome, value, min, max, unit = '', note, date = '', coverage }: Result,
  locale: Locale,
): string => {
  const t = healthCheckMessages(locale);
  const amount = (n: number): string => {
    const value = n.toLocaleString('en', { maximumFractionDigits: 3 });
    return unit === 'd' || unit === 'h' ? t(`unit.${unit}`, { value }) : `${value} ${unit}`.trim();
  };
  const bounds = [min !== undefined && `≥ ${amount(min)}`, max !== undefined && `≤ ${amount(max)}`]
    .filter(Boolean)
    .join(', ');
  const measured =
    value === undefined ? '' : bounds ? t('bounded', { value: amount(value), bounds }) : amount(value);
  const covered =
    coverage &&
    t('coverage', {
      observed: durationText(t, coverage.observedMs),
      period: durationText(t, coverage.periodMs),
    });
  return (
    [measured, note && t(`note.${note}`, { date, minCalls }), covered].filter(Boolean).join(' · ') ||
    t(`outcome.${outcome}`)
  );
};
