import { label } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';
import { accountMessages } from '../messages.ts';
import type { Statement, StatementLine } from '../model.ts';

export type AccountRow = Pick<StatementLine, 'date'> &
  Partial<Pick<StatementLine, 'about' | 'link' | 'amount'>> & { item: string; balance: number };

export const accountHeadings = (locale: Locale): string[] =>
  (['date', 'item', 'evidence', 'amount', 'balance'] as const).map((code) => accountMessages(locale)(code));

/** The opening balance, each entry with the balance after it, and the closing balance. */
export const accountRows = (
  { period, through, opening, lines, closing }: Omit<Statement, 'totals'>,
  locale: Locale,
): AccountRow[] => {
  const t = accountMessages(locale);
  let balance = opening;
  const entries = lines.map(({ date, kind, service, state, reference, about, link, amount }) => {
    balance += amount;
    const detail = state === 'nextFee' ? t('nextFee') : state && label(locale, 'creditState', state);
    const item = [t(`kind.${kind}`), service && label(locale, 'service', service), detail, reference]
      .filter(Boolean)
      .join(' · ');
    return { date, item, about, link, amount, balance };
  });
  return [
    { date: period.from, item: t('opening'), balance: opening },
    ...entries,
    { date: through, item: t('closing'), balance: closing },
  ];
};
