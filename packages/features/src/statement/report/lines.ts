import { earlier } from '@perennial/domain/time/dates';
import { label } from '@perennial/messages/labels';
import { amountText } from '@perennial/messages/money';
import type { Locale } from '@perennial/messages/translate';
import { accountMessages } from '../messages.ts';
import type { Statement, StatementLine } from '../model.ts';

export type AccountRow = Pick<StatementLine, 'date'> &
  Partial<Pick<StatementLine, 'about' | 'link' | 'amount'>> & { item: string; balance: number };

export const accountHeadings = (locale: Locale): string[] =>
  (['date', 'item', 'evidence', 'amount', 'balance'] as const).map((code) => accountMessages(locale)(code));

/** What a line or an entry is for. */
export const itemText = (line: StatementLine & { corrects?: number }, locale: Locale): string => {
  const { kind, amount, adjusts, service, state, reference, reversedOn, dueOn, corrects } = line;
  const t = accountMessages(locale);
  const isRefund = kind === 'payment' && amount > 0 && !corrects && !reversedOn;
  const parts = [
    // Statements of releases without a ledger tell a reversal only by its id.
    line.id.endsWith('/reversal') ? t('reversal') : t(isRefund ? 'refund' : `kind.${kind}`),
    adjusts &&
      t(reversedOn ? 'reverses' : 'adjusts', { kind: t(`kind.${adjusts.kind}`), date: adjusts.date }),
    service && label(locale, 'service', service),
    state === 'nextFee' ? t('nextFee') : state && label(locale, 'creditState', state),
    reference,
    !adjusts && reversedOn && t('reversed', { date: reversedOn }),
    amount > 0 && dueOn && t('dueBy', { date: dueOn }),
    corrects && t('corrects', { seq: corrects }),
  ];
  return parts.filter(Boolean).join(' · ');
};

/** What a reader must know beside the balance. */
export const accountNotes = (
  { unknownBefore, hasOtherBalances, otherCurrencies = [], invoiced, currency }: Omit<Statement, 'totals'>,
  locale: Locale,
): string[] => {
  const t = accountMessages(locale);
  return [
    ...(unknownBefore ? [t('unknownBefore', { date: unknownBefore })] : []),
    ...otherCurrencies.map((one) =>
      t('otherCurrency', { amount: amountText(one.closing, one.currency, locale) }),
    ),
    ...(hasOtherBalances ? [t('hasOtherBalances')] : []),
    ...(invoiced ? [t('invoiced', { amount: amountText(invoiced, currency, locale) })] : []),
  ];
};

/** The opening balance, each entry with the balance after it, and the closing balance. */
export const accountRows = (
  { period, through, opening, lines, closing, isOpeningUnknown, unknownBefore }: Omit<Statement, 'totals'>,
  locale: Locale,
): AccountRow[] => {
  const t = accountMessages(locale);
  let balance = opening;
  const entries = lines.map((line) => {
    const { date, about, link, amount } = line;
    balance += amount;
    return { date, item: itemText(line, locale), about, link, amount, balance };
  });
  return [
    {
      date: earlier(period.from, through),
      item: t(isOpeningUnknown ? 'undeducted' : 'opening'),
      balance: opening,
    },
    ...entries,
    { date: through, item: t(unknownBefore ? 'undeducted' : 'closing'), balance: closing },
  ];
};
