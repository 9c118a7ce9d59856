/** Groups and sums a source table in the worker, so it also works for sources without SQL. */

import type { Aggregate } from '@perennial/domain/delivery/migration/plan/rules';
import type { Field, SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type { ColumnInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import {
  type Amount,
  addAmounts,
  amountText,
  parseDisplayedAmount,
  zeroAmount,
} from '@perennial/domain/delivery/migration/value/amount';
import { msg } from '@perennial/messages/message';
import type { SourcePort } from '../ports.ts';
import { setupFault } from '../source-error.ts';
import type { QueryResult } from './port.ts';

const maxGroups = 1_000_000;

/** `invalid`: the first value that is not a number. */
type Sum = { amount?: Amount; invalid?: Field };

const add = (sum: Sum, field: Field): void => {
  if (field === null || field === '') return;
  const amount = typeof field === 'string' ? parseDisplayedAmount(field) : undefined;
  if (amount) sum.amount = addAmounts(sum.amount ?? zeroAmount, amount);
  else sum.invalid ??= field;
};

/** A sum over an invalid value is a text that no numeric column accepts, which quarantines its group. */
const fieldOf = ({ amount, invalid }: Sum): Field => {
  if (typeof invalid === 'string') return `invalid sum: ${invalid}`;
  return invalid ?? (amount ? amountText(amount) : null);
};

/** One row per group, in order of first appearance: the values of `groupBy`, then the sums. */
export const aggregateRows = async (
  source: SourcePort,
  { from, groupBy, sum }: Aggregate,
  signal: AbortSignal,
): Promise<SourceRow[]> => {
  const groups = new Map<string, { values: SourceRow; sums: Sum[] }>();
  for await (const batch of source.read(
    { table: from, columns: [...groupBy, ...sum], key: [] },
    {},
    signal,
  )) {
    batch.each((row, index) => {
      const fault = batch.fault?.(index);
      if (fault) throw setupFault(msg('mapping.unreadableRow', { table: from, why: fault.message }));
      const values = row.slice(0, groupBy.length);
      const key = JSON.stringify(values);
      const group = groups.get(key) ?? { values, sums: sum.map((): Sum => ({})) };
      groups.set(key, group);
      for (const [i, one] of group.sums.entries()) add(one, row[groupBy.length + i] ?? null);
    });
    if (groups.size > maxGroups)
      throw setupFault(msg('mapping.tooManyGroups', { table: from, max: maxGroups }));
  }
  return [...groups.values()].map(({ values, sums }) => [...values, ...sums.map(fieldOf)]);
};

export const aggregateQuery = (source: SourcePort, aggregate: Aggregate): QueryResult => {
  const { from, groupBy, sum } = aggregate;
  const names = [...groupBy, ...sum];
  return {
    columns: async () => {
      const table = (await source.introspect([from])).tables.find(({ name }) => name === from);
      return names.map((name): ColumnInfo => {
        const column = table?.columns.find((one) => one.name === name);
        if (column === undefined) throw setupFault(msg('plan.noColumn', { table: from, column: name }));
        // As text, each sum is checked against the target's column.
        return groupBy.includes(name)
          ? column
          : { name, type: 'text', kind: 'text', nullable: true, hasDefault: false, generated: false };
      });
    },
    read: async function* (columns, signal) {
      const rows = (await aggregateRows(source, aggregate, signal)).map((row) =>
        columns.map((name) => row[names.indexOf(name)] ?? null),
      );
      yield {
        length: rows.length,
        each: (take) => {
          for (const [index, row] of rows.entries()) take(row, index);
        },
        row: (index) => rows[index] ?? [],
        raw: (index) => Buffer.from(JSON.stringify(rows[index])),
      };
    },
  };
};
