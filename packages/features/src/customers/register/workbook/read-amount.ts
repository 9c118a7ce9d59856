/** One cell with a sum of money or a share. */
import { halfWidth } from '@perennial/domain/input/half-width';
import { type Money, parseMoney, splitCurrency } from '@perennial/domain/input/money';
import { msg } from '@perennial/messages/message';
import { codeText } from '@perennial/tabular/cell-text';
import type { Column } from './columns.ts';
import type { Row } from './read.ts';
import type { Reading } from './read-term.ts';

export const readAmount = (
  row: Row,
  column: Column,
  { fail }: Reading,
  feeCurrency?: string,
): Money | undefined => {
  const { [column]: text, currency: named } = row.values;
  if (text === undefined) return undefined;
  const unit = row.unitOf(column);
  const currency =
    named === undefined || named === '元' ? (feeCurrency ?? unit.currency) : splitCurrency(named).currency;
  if (!currency) return fail(row.cell('currency'), msg('contract.currency'), 'currency');
  const plain = codeText(text).replace(/^(免费|赠送|free)$/i, '0');
  if (/^\d(\.\d+)?e\+\d\d?$/i.test(plain) && Number(plain) > 0)
    return fail(row.cell(column), msg('workbook.scientific'), 'rounded');
  // What a spreadsheet leaves of a difference that is zero.
  const money = parseMoney(/^-?\d(\.\d+)?e(-(0[7-9]|[1-9]\d)|\+00)$/i.test(plain) ? '0' : plain, {
    ...unit,
    currency,
  });
  const isRefund = column === 'paid' && /^[-−]\s*[¥￥]?\d/.test(plain);
  if (!money)
    return fail(
      row.cell(column),
      msg(isRefund ? 'workbook.refund' : 'workbook.badAmount', { text }),
      'amount',
    );
  return feeCurrency && money.currency !== feeCurrency
    ? fail(row.cell(column), msg('workbook.otherCurrency', { currency: feeCurrency }), 'currency')
    : money;
};

/** 已付清, 未付 or 50%. */
export const shareIn = (text = ''): number | undefined => {
  if (/^(已?(付清|结清|收齐|收清)|已[付收回]款?|全[款额]|是|paid|yes|[√✓✔☑✅]\uFE0F?)$/i.test(text)) return 1;
  if (/^(未[付收回]款?|否|unpaid|no|[×✗✘✕☒☐❌])$/i.test(text)) return 0;
  const percent = /^(\d+(?:\.\d+)?)\s*%$/.exec(halfWidth(text))?.[1];
  return percent === undefined ? undefined : Number(percent) / 100;
};
