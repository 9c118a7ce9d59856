/** Names, times and costs as summaries word them. */

import type { ApprovalPolicy } from '@perennial/domain/approval/rules';
import { dayMs, hourMs } from '@perennial/domain/calendar/dates';
import { type Entitlement, type Metering, priceOf } from '@perennial/domain/entitlement/rules';
import { amountText } from '@perennial/messages/money';
import { runSummaryMessages } from '@perennial/messages/run-summary';
import { summaryMessages } from '@perennial/messages/summary';
import type { Locale } from '@perennial/messages/translate';
import { formatInstant } from '../format.ts';

export const listOf = (items: readonly string[], locale: Locale): string =>
  items.join(locale === 'en' ? ', ' : '、');

export const sitesText = (names: readonly string[], locale: Locale): string =>
  names.length <= 3
    ? listOf(names, locale)
    : runSummaryMessages(locale)('sites', { first: listOf(names.slice(0, 2), locale), count: names.length });

/** To the minute. Chinese readers assume Beijing time, so only another offset is named for them. */
export const timeText = (at: number, timeZone: string, locale: Locale): string => {
  const text = formatInstant(at, timeZone).replace(/:\d\d /, ' ');
  return locale === 'en' ? text : text.replace(' (UTC+08:00)', '');
};

export const startWithin = ({ validForMs }: ApprovalPolicy, locale: Locale): string =>
  validForMs === undefined
    ? summaryMessages(locale)('atOnce')
    : runSummaryMessages(locale)('startWithin', { days: validForMs / dayMs });

export const unitsText = (unit: Entitlement['unit'], units: number, locale: Locale): string =>
  summaryMessages(locale)('units', {
    unit,
    n: unit === 'hours' ? Math.ceil((units * 100) / hourMs) / 100 : units,
  });

type Held = Record<'reserved' | 'drawn' | 'billed', number> & {
  unit: Entitlement['unit'];
  rate?: number;
  currency?: string;
};

/** `held`: what a piece of work holds of each customer's contract. */
export type Cost = { held: readonly Held[]; serviceRequest?: Metering['serviceRequest'] | undefined };

export const costLines = ({ held: [own, ...others], serviceRequest }: Cost, locale: Locale): string[] => {
  const t = summaryMessages(locale);
  if (others.length > 0 || (own && serviceRequest)) return [t('cost.perCustomer')];
  if (!own) return [serviceRequest ? t('cost.byTicket', { no: serviceRequest.no }) : t('noMoney')];
  const { unit, reserved, drawn, billed, rate, currency } = own;
  const lines: string[] = [];
  if (unit !== 'unlimited' && reserved + drawn > 0)
    lines.push(t('cost.within', { units: unitsText(unit, reserved + drawn, locale) }));
  if (billed > 0) {
    const units = unitsText(unit, billed, locale);
    lines.push(
      rate === undefined || currency === undefined
        ? t('cost.unpriced', { units })
        : t('cost.billed', { units, amount: amountText(priceOf(unit, billed, rate), currency, locale) }),
    );
  }
  return lines.length > 0 ? lines : [t(unit === 'unlimited' ? 'cost.included' : 'noMoney')];
};
