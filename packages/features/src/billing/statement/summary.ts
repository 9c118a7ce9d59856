import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { amountText } from '@perennial/messages/format/money';
import { defineMessages } from '@perennial/messages/translate';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import { type LoadedStatement, lineKinds } from './model.ts';
import { creditNote, itemText, lastDueOn } from './report/lines.ts';

const messages = defineMessages(en, zhCN);

/** A longer statement is summed up by kind, and its PDF has the lines. */
const maxListed = 20;

export const statementSummary = (
  no: string,
  contract: Contract,
  { statement, paidSince }: LoadedStatement,
): Summary => {
  const { period, currency, opening, totals, closing, lines, otherCurrencies = [] } = statement;
  const { isAdvance } = statement;
  const unsettled = lines.filter(({ state }) => state === 'proposed' || state === 'disputed').length;
  return summarize(messages, (t, common, locale) => {
    const money = (amount: number): string => amountText(amount, currency, locale);
    const balance = { to: statement.through, amount: money(Math.abs(closing)) };
    const owed = isAdvance ? t('billed', { ...balance, date: lastDueOn(statement) }) : t('owed', balance);
    const labelled = (label: string, amount: number): string =>
      common('labelled', { label, text: money(amount) });
    const entries =
      lines.length <= maxListed
        ? lines.map((line) => labelled(`${line.date} ${itemText(line, locale, { currency })}`, line.amount))
        : lineKinds.flatMap((kind) =>
            totals[kind] ? labelled(t(kind === 'opening' ? 'entered' : kind), totals[kind]) : [],
          );
    return {
      title: t('title', { no, ...period }),
      // Not by its title, which may name a person: signed text cannot be erased.
      request: t('request', { from: contract.from }),
      changes: [labelled(t(statement.isOpeningUnknown ? 'earlier' : 'opening'), opening), ...entries],
      money: [
        closing > 0 ? owed : t(closing === 0 ? 'settled' : 'overpaid', balance),
        paidSince !== undefined && t('paidSince', { amount: money(paidSince) }),
        ...otherCurrencies.map((one) =>
          t('otherCurrency', { amount: amountText(one.closing, one.currency, locale) }),
        ),
        statement.otherCredit
          ? creditNote(statement, locale)
          : statement.hasOtherBalances && t('hasOtherBalances'),
        t('checkPayments'),
        t('noInvoice'),
      ],
      time: [t(isAdvance ? 'billTime' : 'time', period)],
      risk: [t('risk'), unsettled > 0 && t('unsettled', { count: unsettled })],
      unchecked: [],
      refusal: [t('refusal')],
    };
  });
};
