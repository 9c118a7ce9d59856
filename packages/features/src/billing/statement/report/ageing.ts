/** The table of receivables, for the console, the terminal and Excel. */
import type { Locale } from '@perennial/messages/translate';
import { accountMessages } from '../messages.ts';
import type { Balance, Receivables } from '../model.ts';
import { ages } from '../rules/ageing.ts';

/** A total has no `customer`. */
export type AgeingRow = Balance & { customer?: string; name: string };

/** `unpaid` is the sum of the next three. */
export const headlines = ['unpaid', 'overdue', 'notYetDue', 'unconfirmed', 'prepaid'] as const;

export const overdueAges = ages.filter((age) => age !== 'notDue' && age !== 'inCredit');

/** The headlines, and then what is overdue by age. */
export const amountColumns = (locale: Locale): { heading: string; amountOf: (of: Balance) => number }[] => {
  const t = accountMessages(locale);
  return [
    ...headlines.map((name) => ({ heading: t(name), amountOf: (of: Balance) => of[name] })),
    ...overdueAges.map((age) => ({ heading: t(`age.${age}`), amountOf: (of: Balance) => of.ageing[age] })),
  ];
};

export const ageingRows = ({ items, totals }: Receivables, locale: Locale): AgeingRow[] => [
  ...items.map((one) => ({ ...one, name: one.customerName })),
  ...(items.length === 0 ? [] : totals.map((one) => ({ ...one, name: accountMessages(locale)('total') }))),
];

/** One customer's row of the receivables as a list: what is unpaid with its parts, and what is prepaid. */
export const balanceLines = (of: Balance, locale: Locale): { label: string; amount: number }[] => {
  const t = accountMessages(locale);
  return headlines
    .filter((name) => of[name] > 0 || (name === 'unpaid' && of.prepaid === 0))
    .map((name) => ({
      label: name === 'unpaid' || name === 'prepaid' ? t(name) : t('ofWhich', { part: t(name) }),
      amount: of[name],
    }));
};
