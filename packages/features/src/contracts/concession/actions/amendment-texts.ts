/** What the owner reads and signs of an amendment. */

import { type DiffContext, diffRows } from '@perennial/compose/contract-diff/rows';
import { contractName } from '@perennial/compose/contract-title';
import { shareOf } from '@perennial/domain/billing/ledger/rules';
import type { Clause } from '@perennial/domain/contracts/concession/weakened';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { type SummaryParts, summarize } from '@perennial/domain/platform/approval/summary';
import type { Change } from '@perennial/domain/platform/audit/rules';
import { noReason } from '@perennial/domain/platform/reason/optional';
import { dateAt } from '@perennial/domain/time/dates';
import { concessionMessages } from '@perennial/messages/contracts/concession';
import { contractSummaryMessages } from '@perennial/messages/contracts/contract-summary';
import { amountText } from '@perennial/messages/format/money';
import { listText } from '@perennial/messages/format/name';
import { formatInstant, timeText } from '@perennial/messages/format/time';
import { labelOrId } from '@perennial/messages/labels';
import { summaryMessages } from '@perennial/messages/platform/summary';
import type { Locale } from '@perennial/messages/translate';
import type { ConcessionDraft } from '@perennial/store/contracts/concession/port';
import type { VersionInForce } from '@perennial/store/contracts/contract/history';
import { textsOf } from './texts.ts';

export type Breach = { ticket: string; clock: string };

export type Amendment = Pick<DiffContext, 'nameOf' | 'calendars'> & {
  contract: Contract;
  replaced: Contract;
  changes: Change[];
  /** Those that may be worse for the customer. */
  clauses: (Clause | 'term')[];
  /** The first instant that it affects. */
  from: number;
  /** When its clauses begin to apply. A changed term can reach further back. */
  effectiveFrom: number;
  /** An existing version that takes over later. */
  successor: VersionInForce | undefined;
  now: number;
  /** The fee from the start of the first contract year that it affects through `date`, before and after. */
  earned: { from: string; date: string; old: number; next: number };
  /** The same through the end of the contract year. Instalments are due in advance, so this is what the statements add up to. */
  byYearEnd: Amendment['earned'];
  /** Those that it withdraws, and their credits. */
  breaches: Breach[];
  credits: number;
  reason: string;
};

const wordsOf = (amendment: Amendment, locale: Locale, { withDetails = false } = {}) => {
  const { contract, replaced, changes, clauses, earned, breaches, credits, nameOf } = amendment;
  const t = concessionMessages(locale);
  const [oldCurrency, currency] = [currencyOf(replaced), currencyOf(contract)];
  const feeTerms = [contract, replaced].flatMap(({ feeAdjustment }) => feeAdjustment?.terms ?? []);
  const creditClauses = [contract, replaced].flatMap((one) => one.credits?.clauses ?? []);
  const names = { feeTerms, creditClauses, calendars: amendment.calendars ?? [], nameOf };
  const withdrawn = breaches.map(({ ticket, clock }) => `${ticket} ${labelOrId(locale, 'clock', clock)}`);
  return {
    clauses: new Intl.ListFormat(locale).format(clauses.map((clause) => t(`clause.${clause}`))),
    changes: diffRows(changes, { locale, currency, oldCurrency, ...names, withDetails }).map(
      ([label, old, next]) => summaryMessages(locale)('labelled', { label, text: `${old} → ${next}` }),
    ),
    money: [
      earned.old !== earned.next &&
        dateAt(contract.timeZone, amendment.from) < earned.date &&
        t('fee', {
          from: earned.from,
          date: earned.date,
          old: amountText(earned.old, oldCurrency, locale),
          next: amountText(earned.next, currency, locale),
        }),
      breaches.length > 0 &&
        t('breaches', {
          amount: amountText(credits, oldCurrency, locale),
          list: listText(withdrawn, locale),
        }),
    ],
  };
};

const taxLine = ({ contract, replaced }: Amendment, locale: Locale): string | false => {
  const withTax = (of: Contract): string => {
    const fee = of.annualFee?.amount ?? 0;
    return amountText(fee + shareOf(fee, of.tax?.milliPct ?? 0), currencyOf(of), locale);
  };
  const [old, next] = [withTax(replaced), withTax(contract)];
  return (
    old !== next &&
    (contract.tax ?? replaced.tax) !== undefined &&
    contractSummaryMessages(locale)('amendment.withTax', { old, next })
  );
};

const feeLine = ({ contract, replaced }: Amendment, locale: Locale): string | false => {
  const t = contractSummaryMessages(locale);
  const feeOf = (of: Contract): string => amountText(of.annualFee?.amount ?? 0, currencyOf(of), locale);
  const [old, next] = [feeOf(replaced), feeOf(contract)];
  if (old === next) return contract.tax?.milliPct === replaced.tax?.milliPct && t('amendment.sameFee');
  return replaced.annualFee ? t('amendment.fee', { old, next }) : t('amendment.newFee', { next });
};

const timeLines = (
  { contract, from, effectiveFrom, successor, now }: Amendment,
  locale: Locale,
): string[] => {
  const t = contractSummaryMessages(locale);
  const time = (at: number): string => timeText(at, contract.timeZone, locale);
  const lines = [
    effectiveFrom === now
      ? summaryMessages(locale)('atOnce')
      : t('amendment.time', { when: effectiveFrom < now ? 'past' : 'future', time: time(effectiveFrom) }),
  ];
  if (from < effectiveFrom) lines.push(t('amendment.term', { time: time(from) }));
  if (successor) {
    const fee = amountText(successor.contract.annualFee?.amount ?? 0, currencyOf(successor.contract), locale);
    lines.push(t('amendment.until', { time: time(successor.since), fee }));
  }
  return lines;
};

export const amendmentParts = (amendment: Amendment, locale: Locale): SummaryParts => {
  const { contract, replaced, byYearEnd, reason } = amendment;
  const [t, common] = [contractSummaryMessages(locale), summaryMessages(locale)];
  const { clauses, changes, money } = wordsOf(amendment, locale);
  const feeChange = (contract.annualFee?.amount ?? 0) - (replaced.annualFee?.amount ?? 0);
  const isProrated = ![0, feeChange].includes(byYearEnd.next - byYearEnd.old);
  return {
    title: t('amendment.title', { contract: contractName(contract, locale) }),
    request: t('amendment.request'),
    changes: [reason && reason !== noReason && common('reason', { text: reason }), ...changes],
    money: [
      taxLine(amendment, locale),
      feeLine(amendment, locale),
      byYearEnd.old !== byYearEnd.next &&
        t('amendment.byYearEnd', {
          from: byYearEnd.from,
          date: byYearEnd.date,
          old: amountText(byYearEnd.old, currencyOf(replaced), locale),
          next: amountText(byYearEnd.next, currencyOf(contract), locale),
        }),
      isProrated && t('amendment.prorated'),
      ...money,
    ],
    time: timeLines(amendment, locale),
    // The amounts above already say it.
    risk: [amendment.clauses.some((one) => one !== 'fee') && t('amendment.risk', { clauses })],
    unchecked: [],
    refusal: [t('amendment.refusal')],
  };
};

export const amendmentTexts = (
  amendment: Amendment,
): Pick<ConcessionDraft, 'title' | 'statement' | 'summary'> => {
  const { contract, from, reason } = amendment;
  const { id, version, timeZone } = contract;
  const texts = textsOf((t, locale) => {
    const { clauses, changes, money } = wordsOf(amendment, locale, { withDetails: true });
    return {
      title: t('amendmentTitle', { id }),
      lines: [
        t('amendment', {
          name: contractName(contract, locale),
          version,
          clauses,
          time: formatInstant(from, timeZone),
        }),
        ...money,
        amendment.clauses.includes('sla') && t('openTickets'),
        t('diff'),
        ...changes,
      ],
    };
  }, reason);
  const summary = summarize(contractSummaryMessages, (_t, _common, locale) =>
    amendmentParts(amendment, locale),
  );
  return { ...texts, summary };
};
