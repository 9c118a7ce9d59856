/** What a contract's rows say has been invoiced. */
import { msg } from '@perennial/messages/message';
import type { Row } from './read.ts';
import { readAmount, shareIn } from './read-amount.ts';
import { lenient, type Reading } from './read-term.ts';

/** Rows that name an invoice's date or number add up. Any other row gives the total. */
export const readInvoiced = (
  rows: Row[],
  whole: number | undefined,
  currency: string,
  reading: Reading,
): number | undefined => {
  const totals = new Set<number>();
  const invoices = new Map<string, number>();
  let cell = '';
  for (const row of rows) {
    const { invoiced: text, invoicedOn, invoiceNumber } = row.values;
    if (text === undefined) continue;
    cell = row.cell('invoiced');
    const share = shareIn(
      text.replace(/^(已|全额?)开[票齐具]?$/, '100%').replace(/^(未开票?|否|no)$/i, '0%'),
    );
    const isShare = share !== undefined && whole !== undefined;
    if (isShare && share === 1) reading.note(cell, msg('workbook.invoicedInFull'));
    const amount = isShare
      ? Math.round(whole * share)
      : readAmount(row, 'invoiced', lenient(reading), currency)?.amount;
    if (amount === undefined) continue;
    if (!isShare && (invoicedOn ?? invoiceNumber))
      invoices.set(`${invoicedOn} ${invoiceNumber} ${amount}`, amount);
    else totals.add(amount);
  }
  if (totals.size > 1) return reading.note(cell, msg('workbook.invoicedDiffers'));
  if (totals.size + invoices.size === 0) return undefined;
  if (invoices.size === 0 && rows.filter(({ values }) => values.invoiced && values.paidOn).length > 1)
    reading.note(cell, msg('workbook.invoicedOnce'));
  const [total = [...invoices.values()].reduce((sum, amount) => sum + amount, 0)] = totals;
  if (whole !== undefined && total > whole) reading.note(cell, msg('workbook.overInvoiced'));
  return total;
};
