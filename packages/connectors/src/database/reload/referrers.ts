/** Finds rows that refer to a PostgreSQL load without a foreign key. */
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type pg from 'pg';
import { ident, qualified } from '../postgres/identifier.ts';
import { introspect } from '../postgres/introspect.ts';
import { textRows } from '../postgres/session.ts';
import { rightsOn } from '../probe/inspect-target.ts';
import { findReferences, referenceName, type TableShape } from './find-references.ts';
import { recordedReferences } from './ledger.ts';
import { rowsOf, type TableLoad } from './loads.ts';

const shapeOf = ({ name, primaryKey, uniques, foreignKeys, columns }: TableInfo): TableShape => ({
  name,
  key: primaryKey,
  uniques,
  foreignKeys,
  columns: columns.map((column) => ({
    ...column,
    isCounter: column.numbered === true || (column.hasDefault && primaryKey.join() === column.name),
  })),
});

/** The two sides need not share a type or a collation. */
const asText = (columns: readonly string[]): string =>
  columns.map((name) => `t.${ident(name)}::text COLLATE "C"`).join(', ');

/** An installer's row may have held one of the ids before it was loaded. */
const isWrittenSinceLoad =
  'age(t.xmin) <= ALL (SELECT max(age(xmin)) FROM perennial.load_entry WHERE run = $1 GROUP BY run)';

/** Returns the referring columns, as `table.column`. */
export const undeclaredReferrers = async (
  client: pg.Client,
  loads: readonly TableLoad[],
  schema: string,
): Promise<string[]> => {
  const info = await introspect(client, schema, undefined, ['sizes', 'objects', 'features']);
  const tables = info.tables.filter(({ view }) => !view).map(shapeOf);
  const rights = await rightsOn(
    client,
    schema,
    tables.map(({ name }) => name),
  );
  const staying = tables.filter(
    ({ name }) => rights[name]?.includes('select') && rowsOf(loads, name) !== 'true',
  );
  const declared = new Set(
    staying.flatMap(({ name, foreignKeys }) =>
      foreignKeys.map((key) => referenceName({ ...key, child: name })),
    ),
  );
  const referencesTo = findReferences(staying, await recordedReferences(client, schema));
  const found = new Set<string>();
  for (const { run, table, relation, rows } of loads)
    for (const reference of tables.filter(({ name }) => name === table).flatMap(referencesTo)) {
      if (declared.has(referenceName(reference))) continue;
      const { child, columns, references } = reference;
      const sql = `SELECT FROM ${qualified(schema, child)} t WHERE (${rowsOf(loads, child)}) IS NOT TRUE AND ${isWrittenSinceLoad}
        AND (${asText(columns)}) IN (SELECT ${asText(references)} FROM ${relation} t WHERE ${rows}) LIMIT 1`;
      if ((await textRows(client, sql, [run])).length > 0) found.add(referenceName(reference));
    }
  return [...found];
};
