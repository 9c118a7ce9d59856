import { type Cost, costLines } from '@perennial/compose/summary/words';
import { shareOf } from '@perennial/domain/billing/ledger/rules';
import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { amountText } from '@perennial/messages/format/money';
import { defineMessages, type Locale } from '@perennial/messages/translate';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import type { Customization } from './rules.ts';

const messages = defineMessages(en, zhCN);

type Facts = Pick<Customization, 'no' | 'title' | 'description'> & {
  /** Its name. */
  site: string;
  estimate: NonNullable<Customization['estimate']>;
  cost: Cost;
};

/** Empty if the vendor entered no price. */
export const priceLines = ({ price, currency, taxMilliPct }: Facts['estimate'], locale: Locale): string[] => {
  if (price === undefined || currency === undefined) return [];
  const t = messages(locale);
  if (price === 0) return [t('free')];
  const money = (amount: number): string => amountText(amount, currency, locale);
  const tax = taxMilliPct
    ? [t('tax', { percent: taxMilliPct / 1_000, total: money(price + shareOf(price, taxMilliPct)) })]
    : [];
  return [t('price', { amount: money(price) }), ...tax];
};

const moneyLines = ({ estimate, cost }: Pick<Facts, 'estimate' | 'cost'>, locale: Locale): string[] => {
  if (estimate.price !== undefined) return priceLines(estimate, locale);
  return cost.held.length > 0 || cost.serviceRequest
    ? costLines(cost, locale)
    : [messages(locale)('unpriced')];
};

/** Leads with what the customer pays: the price, or else the hours. */
const requestOf = (
  step: 'estimate' | 'acceptance',
  { site, estimate, hours = 0 }: Pick<Facts, 'site' | 'estimate'> & { hours: number | undefined },
  locale: Locale,
): string => {
  const [t, { price, currency, taxMilliPct = 0 }] = [messages(locale), estimate];
  if (price === undefined || currency === undefined) return t(`${step}.request`, { site, hours });
  const amount = amountText(price + shareOf(price, taxMilliPct), currency, locale);
  return t(`${step}.priced`, {
    site,
    price: price === 0 ? t('atNoCharge') : t(taxMilliPct ? 'atGrossPrice' : 'atPrice', { amount }),
  });
};

export const estimateSummary = ({ no, title, description, site, estimate, cost }: Facts): Summary =>
  summarize(messages, (t, _, locale) => ({
    title: t('estimate.title', { no, title }),
    request: requestOf('estimate', { site, estimate, hours: estimate.hours }, locale),
    changes: [t('estimate.asked', { description }), t('estimate.scope', { note: estimate.note })],
    money: moneyLines({ estimate, cost }, locale),
    time: [t('estimate.time', { dueOn: estimate.dueOn })],
    risk: [t('estimate.risk')],
    unchecked: [],
    refusal: [t('estimate.refusal')],
  }));

export const acceptanceSummary = (
  { no, title, site, estimate, cost }: Facts,
  { hours, note }: NonNullable<Customization['delivery']>,
): Summary =>
  summarize(messages, (t, common, locale) => ({
    title: t('acceptance.title', { no, title }),
    request: requestOf('acceptance', { site, estimate, hours }, locale),
    changes: [t('estimate.scope', { note: estimate.note }), t('acceptance.delivered', { note })],
    money: moneyLines({ estimate, cost }, locale),
    time: [common('atOnce')],
    risk: [t('acceptance.tryFirst'), t('acceptance.risk')],
    unchecked: [],
    refusal: [t('acceptance.refusal')],
  }));
