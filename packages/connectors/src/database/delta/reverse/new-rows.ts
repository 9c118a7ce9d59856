import type { NewRow } from '@perennial/domain/delivery/migration/back/rules';
import type { TargetRow } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import { rowsWith } from '../target-rows.ts';
import { json, type ReverseTable } from './reverse-table.ts';

const keyJson = (row: TargetRow, columns: readonly string[], by: readonly string[]): string =>
  json(by.map((name) => row[columns.indexOf(name)] ?? ''));

/** Reads the new system's current rows with their split rows, by JSON key. */
export const newRowsOf = async (
  client: pg.Client,
  schema: string,
  { main, splits }: Pick<ReverseTable, 'main' | 'splits'>,
  keys: readonly (readonly string[])[],
): Promise<Map<string, NewRow>> => {
  const rows = await rowsWith(client, { ...main, schema, by: main.key }, keys);
  const parts = new Map<string, Map<string, TargetRow[]>>();
  for (const { table, columns, parent, shape } of splits) {
    const found = await rowsWith(client, { schema, table, columns, by: parent, shape }, keys);
    parts.set(
      table,
      Map.groupBy(found, (row) => keyJson(row, columns, parent)),
    );
  }
  return new Map(
    rows.map((row) => {
      const key = keyJson(row, main.columns, main.key);
      const own = splits.map(({ table }): [string, TargetRow[]] => [table, parts.get(table)?.get(key) ?? []]);
      return [key, { row, splits: new Map(own) }];
    }),
  );
};
