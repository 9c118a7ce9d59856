import { summarize } from '@perennial/domain/approval/summary';
import type { Contract } from '@perennial/domain/contract/rules';
import type { Summary } from '@perennial/domain/signature/rules';
import { amountText } from '@perennial/messages/format/money';
import { defineMessages } from '@perennial/messages/translate';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import { type LoadedStatement, lineKinds } from './model.ts';

const messages = defineMessages(en, zhCN);

export const statementSummary = (
  no: string,
  contract: Contract,
  { statement, paidSince }: LoadedStatement,
): Summary => {
  const { period, currency, opening, totals, closing, lines, otherCurrencies = [] } = statement;
  const unsettled = lines.filter(({ state }) => state === 'proposed' || state === 'disputed').length;
  return summarize(messages, (t, common, locale) => {
    const money = (amount: number): string => amountText(amount, currency, locale);
    const balance = { to: period.to, amount: money(Math.abs(closing)) };
    return {
      title: t('title', { no, ...period }),
      // Not by its title, which may name a person: signed text cannot be erased.
      request: t('request', { from: contract.from }),
      changes: [
        common('labelled', {
          label: t(statement.isOpeningUnknown ? 'earlier' : 'opening'),
          text: money(opening),
        }),
        ...lineKinds.flatMap((kind) =>
          totals[kind]
            ? common('labelled', {
                label: t(kind === 'opening' ? 'entered' : kind),
                text: money(totals[kind]),
              })
            : [],
        ),
      ],
      money: [
        closing === 0 ? t('settled', balance) : t(closing > 0 ? 'owed' : 'overpaid', balance),
        paidSince !== undefined && t('paidSince', { amount: money(paidSince) }),
        ...otherCurrencies.map((one) =>
          t('otherCurrency', { amount: amountText(one.closing, one.currency, locale) }),
        ),
        statement.hasOtherBalances && t('hasOtherBalances'),
        t('checkPayments'),
        t('noInvoice'),
      ],
      time: [t('time', period)],
      risk: [t('risk'), unsettled > 0 && t('unsettled', { count: unsettled })],
      unchecked: [],
      refusal: [t('refusal')],
    };
  });
};
