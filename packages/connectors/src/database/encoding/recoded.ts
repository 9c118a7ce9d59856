/** Applies per-column encodings to rows and changes that were read as latin1, which preserves every byte. */

import { type EncodingOfColumn, encodingsOf } from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { msg } from '@perennial/messages/message';
import { CannotFollow, type CapturedTable, type Change, type ChangeSource } from '../delta/ports.ts';
import type { ReadSpec, RowBatch, SourceRow } from '../ports.ts';
import { latin1Bytes, recode } from './codec.ts';

/** Undefined where one encoding applies to every value of a PostgreSQL database, unchecked. */
export const postgresEncodings = (
  server: string | null | undefined,
  settings: TextSettings,
): EncodingOfColumn | undefined => {
  const { columnEncodings, strictEncoding, encoding = 'utf-8' } = settings;
  if (server === 'LATIN1' && (columnEncodings || strictEncoding))
    return encodingsOf({ ...settings, encoding: 'latin1' }, 'latin1');
  const isPerColumn = columnEncodings || (strictEncoding && encoding !== 'utf-8');
  return server === 'SQL_ASCII' && isPerColumn ? encodingsOf(settings, 'utf-8') : undefined;
};

/** Returns latin1, which recodes nothing, for the columns whose encoding MySQL knows. */
export const mysqlEncodings = ({ tables }: SchemaInfo, settings: TextSettings): EncodingOfColumn => {
  const planned = encodingsOf(settings, 'latin1');
  const columns = new Map(
    tables.map((table) => [table.name, table.columns.filter(({ anyBytes }) => anyBytes)]),
  );
  return (table, column) =>
    columns.get(table)?.some(({ name }) => name === column) ? planned(table, column) : 'latin1';
};

export async function* recodedRows(
  batches: AsyncIterable<RowBatch>,
  { table, columns, merge = [] }: Pick<ReadSpec, 'table' | 'columns' | 'merge'>,
  encodingOf: EncodingOfColumn,
): AsyncGenerator<RowBatch> {
  const encodings = columns.map((name) => {
    const other = merge.find((one) => name.startsWith(`${one.table}.`))?.table;
    return other === undefined ? encodingOf(table, name) : encodingOf(other, name.slice(other.length + 1));
  });
  const recodeRow = (row: SourceRow): SourceRow =>
    row.map((field, i) => recode(field, encodings[i] ?? 'latin1'));
  for await (const batch of batches)
    yield {
      length: batch.length,
      raw: batch.raw,
      row: (index) => recodeRow(batch.row(index)),
      each: (take) => batch.each((row, index) => take(recodeRow(row), index)),
    };
}

export const recodedChanges = (
  source: ChangeSource,
  tables: readonly CapturedTable[],
  encodingOf: EncodingOfColumn,
): ChangeSource => {
  const keys = new Map(tables.map(({ table, key }) => [table, key]));
  const recodeChange = ({ table, op, key, old }: Change): Change => ({
    table,
    op,
    key: key.map((value, i) => {
      const text = recode(value, encodingOf(table, keys.get(table)?.[i] ?? ''));
      if (typeof text === 'string') return text;
      throw new CannotFollow(msg('capture.keyEncoding', { table, hex: latin1Bytes(value).toString('hex') }));
    }),
    ...(old && {
      old: Object.fromEntries(
        Object.entries(old).map(([name, field]) => [name, recode(field, encodingOf(table, name))]),
      ),
    }),
  });
  return {
    ...source,
    changes: async (limit) => {
      const batch = await source.changes(limit);
      return { ...batch, items: batch.items.map(recodeChange) };
    },
  };
};
