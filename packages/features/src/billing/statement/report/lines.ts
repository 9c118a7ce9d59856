import { earlier, later } from '@perennial/domain/time/dates';
import { amountText } from '@perennial/messages/format/money';
import { label } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';
import { accountMessages } from '../messages.ts';
import type { LoadedStatement, Payee, Statement, StatementLine } from '../model.ts';
import { isTransfer } from '../rules/transfer.ts';

export type AccountRow = Pick<StatementLine, 'date'> &
  Partial<Pick<StatementLine, 'about' | 'link' | 'amount'>> & { item: string; balance: number };

export const accountHeadings = (locale: Locale): string[] =>
  (['date', 'item', 'evidence', 'amount', 'balance'] as const).map((code) => accountMessages(locale)(code));

const nameOf = ({
  id,
  kind,
  amount,
  corrects,
  reversedOn,
  isPrice,
  isAmendment,
}: StatementLine & { corrects?: number }) => {
  // Statements of releases without a ledger tell a reversal only by its id.
  if (id.endsWith('/reversal')) return 'reversal';
  if (kind === 'charge' && isPrice) return 'pricedWork';
  if (kind === 'fee' && isAmendment) return 'feeAdjustment';
  if (kind !== 'payment') return `kind.${kind}` as const;
  if (isTransfer({ id })) return amount > 0 ? 'transferOut' : 'transferIn';
  return amount > 0 && !corrects && !reversedOn ? 'refund' : 'kind.payment';
};

export const payeeFields = ['accountName', 'bank', 'account', 'taxNumber'] as const;

/** Where to pay. Empty until the vendor has entered it. */
export const payeeLines = (payee: Partial<Payee> | undefined, locale: Locale): string[] => {
  const t = accountMessages(locale);
  return [
    ...payeeFields.flatMap((name) =>
      payee?.[name] ? t('labelled', { label: t(name), text: payee[name] }) : [],
    ),
    ...(payee?.changedOn ? [t('accountChanged', { date: payee.changedOn })] : []),
  ];
};

/** What is left to pay after the credit of the customer's other contracts. */
export const creditNote = (
  { otherCredit = 0, closing, currency }: Pick<Statement, 'otherCredit' | 'closing' | 'currency'>,
  locale: Locale,
): string =>
  accountMessages(locale)('otherCredit', {
    credit: amountText(otherCredit, currency, locale),
    rest: amountText(closing - otherCredit, currency, locale),
  });

/** When the last charge of a bill is due. */
export const lastDueOn = ({ through, lines }: Omit<Statement, 'totals'>): string =>
  lines.map(({ dueOn = through }) => dueOn).reduce(later, through);

/** What a statement knows beyond an entry of the ledger. */
type Context = Pick<Statement, 'currency'> & Pick<LoadedStatement, 'works'>;

const overageParts = (line: StatementLine, locale: Locale, { currency, works }: Context): string[] => {
  const { kind, adjusts, about, amount, use } = line;
  if ((adjusts?.kind ?? kind) !== 'overage') return [];
  const t = accountMessages(locale);
  const { title = about, from, to = from } = works?.[about] ?? {};
  const days = from === to ? from : t('workDays', { from: from ?? '', to: to ?? '' });
  const count = (n: number): string => t('units', { unit: use?.unit ?? 'count', n });
  const basis =
    use &&
    t('use', {
      included: count(use.included),
      used: count(use.used),
      billed: count(use.billed),
      rate: amountText(use.rate, currency, locale),
    });
  return [title, days ?? '', basis ?? '', amount < 0 ? t('overageReturned') : ''];
};

/** What a line or an entry is for. */
export const itemText = (
  line: StatementLine & { corrects?: number },
  locale: Locale,
  context?: Context,
): string => {
  const { amount, adjusts, service, state, reference, reversedOn, dueOn, corrects } = line;
  const t = accountMessages(locale);

  const parts = [
    t(nameOf(line)),
    adjusts &&
      t(reversedOn ? 'reverses' : 'adjusts', { kind: t(`kind.${adjusts.kind}`), date: adjusts.date }),
    service && label(locale, 'service', service),
    ...(context ? overageParts(line, locale, context) : []),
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
  {
    unknownBefore,
    hasOtherBalances,
    otherCredit,
    closing,
    otherCurrencies = [],
    invoiced,
    currency,
    paidSince,
  }: Omit<Statement, 'totals'> & Pick<LoadedStatement, 'paidSince'>,
  locale: Locale,
): string[] => {
  const t = accountMessages(locale);
  return [
    ...(unknownBefore ? [t('unknownBefore', { date: unknownBefore })] : []),
    ...(paidSince ? [t('paidSince', { amount: amountText(paidSince, currency, locale) })] : []),
    ...otherCurrencies.map((one) =>
      t('otherCurrency', { amount: amountText(one.closing, one.currency, locale) }),
    ),
    ...(otherCredit ? [creditNote({ otherCredit, closing, currency }, locale)] : []),
    ...(hasOtherBalances && !otherCredit ? [t('hasOtherBalances')] : []),
    ...(invoiced ? [t('invoiced', { amount: amountText(invoiced, currency, locale) })] : []),
  ];
};

/** The opening balance, each entry with the balance after it, and the closing balance. */
export const accountRows = (statement: Omit<Statement, 'totals'> & Context, locale: Locale): AccountRow[] => {
  const { period, through, opening, lines, closing, isOpeningUnknown, unknownBefore } = statement;
  const t = accountMessages(locale);
  const partial = unknownBefore ? 'undeducted' : 'earlier';
  let balance = opening;
  const entries = lines.map((line) => {
    const { date, about, link, amount } = line;
    balance += amount;
    return { date, item: itemText(line, locale, statement), about, link, amount, balance };
  });
  return [
    {
      date: earlier(period.from, through),
      item: t(isOpeningUnknown ? partial : 'opening'),
      balance: opening,
    },
    ...entries,
    { date: through, item: t(unknownBefore ? 'undeducted' : 'closing'), balance: closing },
  ];
};
