/** A contract's fee and payments, from all of its rows. */

import { feeOver } from '@perennial/domain/billing/fee/earned';
import { shareOf } from '@perennial/domain/billing/ledger/rules';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { yearRangesOf } from '@perennial/domain/contracts/contract/years';
import type { Money } from '@perennial/domain/input/money';
import { addDays, addMonths, daysIn, periodsOf } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { amountText } from '@perennial/messages/format/money';
import { msg } from '@perennial/messages/message';
import type { DatedPayment, Difference, OpeningSum } from '../records.ts';
import { type Account, settleDifference } from './difference.ts';
import { answerAt } from './options.ts';
import type { Row } from './read.ts';
import { readAmount, shareIn } from './read-amount.ts';
import { lenient, type Reading, readDate } from './read-term.ts';

/** In minor units. A smaller fee was probably typed in 万. */
const plausibleFee = 100_000;

const yearsIn = (term: DateRange): number => {
  const months = periodsOf(term, 1).length;
  return addMonths(term.from, months) === addDays(term.to, 1) ? months / 12 : daysIn(term) / 365;
};

/** For a fee that is new, so that the next import does not ask again. A cell that names its unit needs no question. */
export const askIfSmall = (row: Row, fee: Money | undefined, { ask, smallFee }: Reading): void => {
  const column = row.values.fee === undefined ? 'total' : 'fee';
  const isSmall = fee?.currency === 'CNY' && fee.amount > 0 && fee.amount < plausibleFee;
  const cell = row.cell(column);
  if (isSmall && !/[元万]/.test(row.values[column] ?? '') && !answerAt(smallFee, cell))
    ask(cell, msg('workbook.smallFee', { fee: amountText(fee.amount, fee.currency, 'zh-CN') }), 'smallFee');
};

export const readFee = (row: Row, term: DateRange, reading: Reading): Money | undefined => {
  const column = row.values.fee === undefined ? 'total' : 'fee';
  const fee = readAmount(row, column, reading);
  if (fee?.currency === 'CNY' && fee.amount >= plausibleFee * 1e5)
    return reading.fail(row.cell(column), msg('workbook.largeFee'), 'amount');
  const total = column === 'fee' ? readAmount(row, 'total', lenient(reading)) : undefined;
  if (fee && total && Math.abs(total.amount - fee.amount * yearsIn(term)) >= 100)
    reading.note(row.cell('total'), msg('workbook.totalDiffers'));
  if (!fee || column === 'fee' || yearsIn(term) === 1) return fee;
  reading.note(row.cell(column), msg('workbook.totalSpread'));
  return { ...fee, amount: Math.round(fee.amount / yearsIn(term)) };
};

/** `whole`: the fee for the whole term, with tax. */
const paidIn = (
  row: Row,
  whole: number | undefined,
  currency: string,
  reading: Reading,
): number | undefined => {
  const { paid, paidState, unpaid } = row.values;
  if (paid !== undefined && shareIn(paid) === undefined)
    return readAmount(row, 'paid', reading, currency)?.amount;
  if ((paid ?? paidState ?? unpaid) === undefined) return undefined;
  const cell = row.cell('paid', 'unpaid', 'paidState');
  if (whole === undefined) return reading.note(cell, msg('workbook.paidUnclear'));
  const rest = readAmount(row, 'unpaid', reading, currency)?.amount;
  const share = shareIn(paid ?? paidState);
  if (rest !== undefined && share !== undefined && Math.abs(whole * (1 - share) - rest) >= 100)
    reading.fail(row.cell('paid', 'paidState'), msg('workbook.shareDiffers'), 'conflict');
  if (rest !== undefined)
    return rest > whole ? reading.fail(cell, msg('workbook.unpaidAboveFee')) : whole - rest;

  return share === undefined
    ? reading.fail(cell, msg('workbook.paidUnclear'), 'amount')
    : Math.round(whole * share);
};

/** For the whole term, with tax. The tax is rounded for each year, as on the statement. */
export const wholeFee = (contract: Contract): number | undefined => {
  const { from, annualFee, tax } = contract;
  if (!annualFee) return undefined;
  return (tax ? yearRangesOf(contract) : [])
    .map((year) => feeOver(contract, [{ from, annual: annualFee.amount }], year))
    .reduce(
      (sum, fee) => sum + shareOf(fee, tax?.milliPct ?? 0),
      Math.round(annualFee.amount * yearsIn(contract)),
    );
};

/** Without `opening`, the file has only dated payments. */
export type Paid = {
  opening: OpeningSum | undefined;
  payments: (DatedPayment & { reference?: string })[];
  cell: string;
  discount?: number;
  difference?: Difference;
};

/** Undefined if the rows say nothing of it. */
export const readPaid = (rows: Row[], account: Account, reading: Reading): Paid | undefined => {
  const { fail, note, today } = reading;
  const { contract } = account;
  const currency = contract.annualFee?.currency ?? 'CNY';
  const whole = wholeFee(contract);
  const payments: Paid['payments'] = [];
  let sum: number | undefined;
  let cell: string | undefined;
  for (const row of rows) {
    const amount = paidIn(row, whole, currency, reading);
    if (amount === undefined) continue;
    cell = row.cell('paid', 'unpaid', 'paidState');
    const reference = row.values.reference?.slice(0, 80);
    const paidOn = amount > 0 ? readDate(row, 'paidOn', reading) : undefined;
    if (paidOn === undefined) {
      if (amount !== (sum ?? amount)) fail(cell, msg('workbook.differs'), 'conflict');
      sum = amount;
    } else if (paidOn > today) fail(row.cell('paidOn'), msg('statement.future'), 'range');
    else if (
      payments.some((one) => one.paidOn === paidOn && one.amount === amount && one.reference === reference)
    )
      note(cell, msg('workbook.samePayment'));
    else payments.push({ paidOn, amount, reference });
  }
  const owing = rows.find(({ values }) => values.balance !== undefined);
  if (cell === undefined) {
    const balance = owing && readAmount(owing, 'balance', reading, currency);
    // With instalments, 欠款 may mean what is due or what is left of the whole fee.
    const isInParts =
      contract.paymentSchedule || (contract.instalments ?? 'year') !== 'year' || yearsIn(contract) > 1;
    if (balance && balance.amount > 0 && isInParts && today <= contract.to)
      note(owing.cell('balance'), msg('workbook.balanceIsDue'));
    return balance && { opening: { balance: balance.amount }, payments, cell: owing.cell('balance') };
  }
  if (owing) note(owing.cell('balance'), msg('workbook.balanceIgnored'));
  const dated = payments.reduce((total, { amount }) => total + amount, 0);

  if (sum !== undefined && dated > 0) note(cell, msg('workbook.sumIncludesPayments'));
  if (whole !== undefined && (sum ?? dated) > whole) note(cell, msg('workbook.overpaid'));
  const { paid, ...settled } = settleDifference(rows, { paid: sum ?? dated, whole }, account, reading);
  if (paid < dated) fail(cell, msg('workbook.paymentsAboveSum'), 'conflict');
  return {
    opening: sum === undefined && paid === dated ? undefined : { paid: paid - dated },
    payments,
    cell,
    ...settled,
  };
};
