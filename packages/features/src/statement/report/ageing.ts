/** The table of receivables, for the console, the terminal and Excel. */
import type { Locale } from '@perennial/messages/translate';
import { accountMessages } from '../messages.ts';
import type { Balance, Receivables } from '../model.ts';
import { ages } from '../rules/ageing.ts';

/** A total has no `customer`. */
export type AgeingRow = { customer?: string; name: string; currency: string; amounts: number[] };

/** The names of a row's `amounts`. */
export const amountHeadings = ['owes', ...ages.map((age) => `age.${age}` as const), 'unconfirmed'] as const;

export const ageingHeadings = (locale: Locale): string[] =>
  (['customer', 'currency', ...amountHeadings] as const).map((code) => accountMessages(locale)(code));

const rowOf = (name: string, { currency, balance, ageing, unconfirmed }: Balance): AgeingRow => ({
  name,
  currency,
  amounts: [balance, ...ages.map((age) => ageing[age]), unconfirmed],
});

export const ageingRows = ({ items, totals }: Receivables, locale: Locale): AgeingRow[] => [
  ...items.map((one) => ({ ...rowOf(one.customerName, one), customer: one.customer })),
  ...(items.length === 0 ? [] : totals.map((one) => rowOf(accountMessages(locale)('total'), one))),
];
