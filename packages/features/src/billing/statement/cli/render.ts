import { locale } from '@perennial/cli-kit/language';
import { formatMoney, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, grid } from '@perennial/cli-kit/output/table';
import type {
  AccountItem,
  AccountStatement,
  CustomerAccount,
  CustomerPayment,
  Payment,
  Receivables,
} from '@perennial/client/client';
import type { Posting } from '@perennial/domain/billing/ledger/schema';
import { accountMessages } from '../messages.ts';
import { ageingRows, amountColumns, balanceLines } from '../report/ageing.ts';
import { accountHeadings, accountNotes, accountRows, itemText, payeeLines } from '../report/lines.ts';

export const sheet = (statement: AccountStatement): string => {
  const { no, contract, period, state, approval, currency } = statement;
  const rows = accountRows(statement, locale()).map(({ date, item, about = '', amount, balance }) => [
    date,
    item,
    about,
    formatMoney(amount, currency),
    formatMoney(balance, currency),
  ]);
  return paragraphs(
    facts({
      no,
      contract,
      period: period.name,
      state: accountMessages(locale())(`state.${state}`),
      approval,
    }),
    grid(accountHeadings(locale()), rows),
    ...accountNotes(statement, locale()),
    statement.payee && payeeLines(statement.payee, locale()).join('\n'),
  );
};

export const enteredText = (one: Payment | CustomerPayment | AccountItem): string => {
  const { no, amount, currency, reference, reversedOn } = one;
  const a = accountMessages(locale());
  return [
    no,
    ...('kind' in one ? [one.date, a(`kind.${one.kind}`)] : [one.paidOn]),
    formatMoney(amount, currency),
    reference,
    ...('settles' in one
      ? one.settles.map((part) => `→ ${part.contract} ${formatMoney(part.amount, currency)}`)
      : []),
    reversedOn && a('reversed', { date: reversedOn }),
  ]
    .filter(Boolean)
    .join('  ');
};

export const recordedText = (one: Payment | AccountItem): string => {
  const a = accountMessages(locale());
  return paragraphs(enteredText(one), one.isEarly && a('isEarly'), one.isInOpening && a('isInOpening'));
};

export const entriesText = (entries: readonly Posting[]): string => {
  const a = accountMessages(locale());
  return grid(
    ['#', a('date'), a('contract'), a('item'), a('evidence'), a('amount')],
    entries.map((one, i) => [
      String(i + 1),
      one.date,
      one.contract,
      itemText(one, locale()),
      one.about,
      formatMoney(one.amount, one.currency),
    ]),
  );
};

const differencesText = (entries: readonly Posting[]): string[] =>
  entries.length === 0 ? [] : [accountMessages(locale())('upgradeLead'), entriesText(entries)];

export const accountText = ({ contracts, balances, upgradeDifferences }: CustomerAccount): string => {
  const a = accountMessages(locale());
  const rows = [
    ...contracts.map(({ contract, balance, currency, isCounted }) => [
      contract,
      formatMoney(balance, currency),
      isCounted ? '' : a('notCounted'),
    ]),
    ...balances.flatMap((one) =>
      balanceLines(one, locale()).map(({ label, amount }) => [label, formatMoney(amount, one.currency), '']),
    ),
  ];
  return paragraphs(grid([a('contract'), a('balance'), ''], rows), ...differencesText(upgradeDifferences));
};

export const receivablesText = (receivables: Receivables): string => {
  const a = accountMessages(locale());
  const columns = amountColumns(locale()).filter(({ amountOf }) => receivables.totals.some(amountOf));
  const rows = ageingRows(receivables, locale()).map((row) => [
    row.name,
    ...columns.map(({ amountOf }) => (amountOf(row) === 0 ? '' : formatMoney(amountOf(row), row.currency))),
  ]);
  return paragraphs(
    rows.length === 0
      ? a('nothingOwed')
      : grid([a('customer'), ...columns.map(({ heading }) => heading)], rows),
    ...differencesText(receivables.upgradeDifferences),
  );
};
