/** Finds the columns that are not imported, although they would change what a customer owes. */
import { cellText } from '@perennial/tabular/cell-text';
import type { GridRow } from '@perennial/tabular/grid';
import { readCell } from '@perennial/tabular/read-cell';
import type { Column } from './columns.ts';

const otherFee = /(折后|优惠后|成交|实际|(?<!不)含税).*[费额价]|[费额价].*(折后|优惠后|(?<!不)含税)|价税合计/;
const payment = /(回|实?收|付|缴)[款费]|已[收付回]/;
const notASum = /应|计划|预计|日期|时间|方式|条件|比例|账|人$|天数|提醒/;

/** Returns their headings. `positions`: the column at each position of the header. */
export const otherAmountsIn = (
  headings: readonly string[],
  positions: readonly (Column | undefined)[],
  rows: readonly GridRow[],
): string[] => {
  const fee = positions.includes('fee') ? positions.indexOf('fee') : positions.indexOf('total');
  const hasPayments = positions.some((one) => one && ['paid', 'unpaid', 'balance'].includes(one));
  return headings.filter((heading, at) => {
    if (positions[at] || notASum.test(heading)) return false;
    const filled = rows.filter(({ cells }) => /^\W*[\d,.]*[1-9][\d,.]*\s*[万元]*$/.test(cellText(cells[at])));
    if (payment.test(heading)) return !hasPayments && filled.length > 0;
    const differs = ({ cells }: GridRow): boolean =>
      readCell(cells[at], 'money').text !== readCell(cells[fee], 'money').text;
    return otherFee.test(heading) && filled.some(differs);
  });
};
