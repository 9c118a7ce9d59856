/** Compares the sums paid and unpaid with the fee, and asks what a difference means. */

import { feeOver } from '@perennial/domain/billing/fee/earned';
import { shareOf } from '@perennial/domain/billing/ledger/rules';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { monthsPer, splitRange } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { addDays, addMonths, earlier } from '@perennial/domain/time/dates';
import { amountText } from '@perennial/messages/format/money';
import { msg } from '@perennial/messages/message';
import type { Difference } from '../records.ts';
import { answerAt } from './options.ts';
import type { Row } from './read.ts';
import { readAmount } from './read-amount.ts';
import { lenient, type Reading } from './read-term.ts';

/** `lastDay` is before the contract's `to` if it has ended early. `answered` is from the last import. */
export type Account = {
  contract: Contract;
  customer: string;
  lastDay: string;
  answered: Difference | undefined;
};

/** In minor units. Sheets round instalments to whole yuan. */
const tolerance = 100;

/** Of rows with a running balance, the lowest is the last. */
const unpaidIn = (rows: Row[], currency: string, reading: Reading) =>
  rows
    .flatMap((row) => {
      const column = row.values.unpaid === undefined ? 'balance' : 'unpaid';
      const amount = readAmount(row, column, lenient(reading), currency)?.amount;
      if (amount !== undefined) return { amount, cell: row.cell(column) };
      return /^已?(付清|结清|收齐|收清)$/.test(row.values.paidState ?? '')
        ? { amount: 0, cell: row.cell('paidState') }
        : [];
    })
    .sort((a, b) => a.amount - b.amount)[0];

/** The fee with tax up to the end of each period of so many months, from the one that runs on `day`. */
const totalsFrom = (contract: Contract, months: number, day: string): number[] => {
  const { from, annualFee, tax } = contract;
  return splitRange(contract, months, { from, to: earlier(contract.to, addMonths(day, monthsPer.once)) })
    .filter(({ to }) => to >= earlier(day, contract.to))
    .map(({ to }) => feeOver(contract, [{ from, annual: annualFee?.amount ?? 0 }], { from, to }))
    .map((fee) => fee + shareOf(fee, tax?.milliPct ?? 0));
};

/** `whole` is the fee for the written term. Without an answer the sum paid holds. */
export const settleDifference = (
  rows: Row[],
  { paid, whole }: { paid: number; whole: number | undefined },
  { contract: written, customer, lastDay, answered }: Account,
  reading: Reading,
): { paid: number; discount?: number; difference?: Difference } => {
  const { note, ask, fail, today, moneyOn = addDays(today, -1) } = reading;
  const currency = currencyOf(written);
  const unpaid = unpaidIn(rows, currency, reading);
  if (!unpaid) return { paid };
  const { cell, amount } = unpaid;
  if (whole === undefined) return note(cell, msg('workbook.unpaidWithoutFee')) ?? { paid };
  const agrees = (total: number): boolean => Math.abs(total - paid - amount) < tolerance;
  if (lastDay === written.to && agrees(whole)) return { paid };
  const contract = { ...written, to: lastDay };
  const months = monthsPer[contract.instalments ?? 'year'];
  // A sheet may count as unpaid only what has fallen due, or only this year's fee.
  if (totalsFrom(contract, months, moneyOn).some(agrees)) return { paid };
  const [due = whole] = totalsFrom(contract, months, moneyOn);
  const years = totalsFrom(contract, Math.max(12, months), moneyOn);
  const fee = [due, ...years].find((total) => total > paid + amount) ?? years.at(-1) ?? whole;
  const gap = fee - paid - amount;
  // An overpayment leaves nothing unpaid, and an early end has a note of its own.
  if (gap < 0 && (amount === 0 || agrees(whole))) return { paid };
  const text = (sum: number): string => amountText(Math.abs(sum), currency, 'zh-CN');
  const words = { customer, paid: text(paid), unpaid: text(amount), fee: text(fee), gap: text(gap) };
  const answer = answerAt(reading.difference, cell) ?? (answered?.gap === gap ? answered.answer : undefined);
  if (!answer || (answer === 'discount' && gap < 0)) {
    ask(
      cell,
      msg(gap > 0 ? 'workbook.shortfall' : 'workbook.excess', words),
      gap > 0 ? 'shortfall' : 'excess',
    );
    return { paid };
  }
  if (answer === 'unpaid' && amount > fee) fail(cell, msg('workbook.unpaidAboveFee'));
  note(cell, msg('workbook.differenceSettled', { customer, answer, gap: words.gap }));
  return {
    paid: answer === 'unpaid' ? paid + gap : paid,
    ...(answer === 'discount' && { discount: gap }),
    difference: { gap, answer },
  };
};
