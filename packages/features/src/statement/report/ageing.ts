/** The table of receivables, for the console, the terminal and Excel. */
import type { Locale } from '@perennial/messages/translate';
import { accountMessages } from '../messages.ts';
import type { Balance, Receivables } from '../model.ts';
import { ages } from '../rules/ageing.ts';

/** A total has no `customer`. */
export type AgeingRow = Balance & { customer?: string; name: string; amounts: number[] };

/** `unpaid` is the sum of the next three. */
export const headlines = ['unpaid', 'overdue', 'notYetDue', 'unconfirmed', 'prepaid'] as const;

export const overdueAges = ages.slice(1, -1);

/** The names of a row's `amounts`. */
const amountHeadings = [
  'owes',
  ...ages.map((age) => `age.${age}` as const),
  'unconfirmed',
  'overdue',
  'notYetDue',
  'unpaid',
] as const;

export const ageingHeadings = (locale: Locale): string[] =>
  (['customer', 'currency', ...amountHeadings] as const).map((code) => accountMessages(locale)(code));

const rowOf = (name: string, of: Balance): AgeingRow => ({
  ...of,
  name,
  amounts: [
    of.balance,
    ...ages.map((age) => of.ageing[age]),
    of.unconfirmed,
    of.overdue,
    of.notYetDue,
    of.unpaid,
  ],
});

/** For the terminal: the headlines, and then what is overdue by age, without the empty columns. */
export const filledColumns = (
  totals: readonly Balance[],
  locale: Locale,
): [heading: string, (of: Balance) => number][] => {
  const t = accountMessages(locale);
  const columns: ReturnType<typeof filledColumns> = headlines.map((name) => [t(name), (of) => of[name]]);
  for (const age of overdueAges) columns.push([t(`age.${age}`), (of) => of.ageing[age]]);
  return columns.filter(([, amountOf]) => totals.some(amountOf));
};

export const ageingRows = ({ items, totals }: Receivables, locale: Locale): AgeingRow[] => [
  ...items.map((one) => ({ ...rowOf(one.customerName, one), customer: one.customer })),
  ...(items.length === 0 ? [] : totals.map((one) => rowOf(accountMessages(locale)('total'), one))),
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
