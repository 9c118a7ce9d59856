/** An amount that is merged over rows counts once, unless the vendor says that each row has it. */
import { msg } from '@perennial/messages/message';
import { someOf } from '@perennial/tabular/grid';
import { type Column, tableOptions } from './columns.ts';
import type { Row } from './read.ts';
import { shareIn } from './read-amount.ts';
import type { Reading } from './read-term.ts';

const ofContract: Column[] = ['customer', 'code', 'number', 'from', 'to', 'term'];
const ofEntry: Partial<Record<Column, Column[]>> = {
  paid: ['paidOn', 'reference'],
  invoiced: ['invoicedOn', 'invoiceNumber'],
};

/** The rows of a contract's sites and contacts repeat it, or leave it empty. */
const areSeveral = (rows: readonly Row[], column: Column): boolean =>
  [...ofContract, ...(ofEntry[column] ?? [])].some(
    (one) => new Set(rows.flatMap(({ values }) => values[one] ?? [])).size > 1,
  );

/** Takes the amount out of the further rows of its range. Until the question is answered, it counts once. */
export const settleMergedAmounts = (
  all: readonly Row[],
  { ask, mergedAmount }: Pick<Reading, 'ask' | 'mergedAmount'>,
): void => {
  if (mergedAmount === 'each') return;
  const ranges: string[] = [];
  for (const column of tableOptions.amountColumns ?? [])
    for (const [range, rows] of Map.groupBy(all, ({ merged }) => merged[column])) {
      const text = rows[0]?.values[column] ?? '';
      const isAmount = /[1-9]/.test(text) && shareIn(text) === undefined;
      if (range === undefined || !isAmount || !areSeveral(rows, column)) continue;
      ranges.push(range);
      for (const { values } of rows.slice(1)) delete values[column];
    }
  if (ranges.length > 0 && !mergedAmount)
    ask('', msg('workbook.mergedAmount', { ranges: someOf(ranges) }), 'mergedAmount');
};
