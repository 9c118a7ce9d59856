/** Names, times and costs as summaries word them. */

import { priceOf } from '@perennial/domain/billing/overage/price';
import { dayMs, hourMs } from '@perennial/domain/contracts/calendar/dates';
import type { Entitlement, Metering } from '@perennial/domain/contracts/entitlement/rules';
import type { ApprovalPolicy } from '@perennial/domain/platform/approval/rules';
import { runSummaryMessages } from '@perennial/messages/delivery/run-summary';
import { amountText } from '@perennial/messages/format/money';
import { listText } from '@perennial/messages/format/name';
import { summaryMessages } from '@perennial/messages/platform/summary';
import type { Locale } from '@perennial/messages/translate';

export const sitesText = (names: readonly string[], locale: Locale): string =>
  names.length <= 3
    ? listText(names, locale)
    : runSummaryMessages(locale)('sites', {
        first: listText(names.slice(0, 2), locale),
        count: names.length,
      });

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
