/** Chooses the columns for a draft's `parentSpelling`. */
import { sameSet, uniqueKeys } from '@perennial/domain/delivery/migration/check/find';
import type { DatabaseSource } from '@perennial/domain/delivery/migration/plan/rules';
import type { ForeignKey, SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { isPermanentError } from '../is-permanent-error.ts';
import { openNamed, type ResolveSecret } from '../resolve-connection.ts';
import { ident, qualified } from './identifier.ts';
import { joinCondition } from './parent-spelling.ts';
import { endSession, openSession, textRows } from './session.ts';
import { isTimeout, limitQueries } from './time-limit.ts';

const perKeyMs = 2_000;
const totalMs = 4_000;

type Reference = {
  table: string;
  column: string;
  key: ForeignKey;
  parentColumn: string;
  identifies: boolean;
};

const referencesOf = ({ tables }: SchemaInfo): Reference[] => {
  const uniques = new Map(tables.map((table) => [table.name, uniqueKeys(table)]));
  return tables.flatMap(({ name: table, columns, foreignKeys, primaryKey, uniques: own }) =>
    foreignKeys
      .filter((key) => uniques.get(key.table)?.some((unique) => sameSet(unique, key.references)))
      .flatMap((key) =>
        key.columns.map((column, i) => ({
          table,
          column,
          key,
          parentColumn: key.references[i] ?? '',
          identifies: (primaryKey.length > 0 ? primaryKey : own.flat()).includes(column),
        })),
      )
      .filter(({ column }) => columns.some(({ name, looseEquality }) => name === column && looseEquality)),
  );
};

const mismatchSql = (database: string, { table, column, key, parentColumn }: Reference): string =>
  `SELECT 1 FROM ${qualified(database, table)} c JOIN ${qualified(database, key.table)} p ON ${joinCondition(key, 'c', 'p')}
   WHERE CAST(c.${ident(column)} AS BINARY) <> CAST(p.${ident(parentColumn)} AS BINARY) LIMIT 1`;

/** Respelling a table's own key makes the freeze re-read that table, so such a column is left out if all its rows match. */
export const suggestParentSpelling = async (
  source: DatabaseSource,
  resolve: ResolveSecret,
  schema: SchemaInfo,
): Promise<string[]> => {
  const references = referencesOf(schema);
  if (references.length === 0) return [];
  const listed = new Set<string>();
  const { client, address } = await openNamed(source.connection, resolve, openSession);
  const until = Date.now() + totalMs;
  const mayDiffer = (reference: Reference): Promise<boolean> =>
    textRows(client, mismatchSql(source.schema ?? address.database ?? '', reference)).then(
      (rows) => rows.length > 0,
      (error: unknown) => {
        if (isTimeout(error) || isPermanentError(error)) return true;
        throw error;
      },
    );
  try {
    await limitQueries(client, perKeyMs);
    for (const one of references)
      if (!one.identifies || Date.now() > until || (await mayDiffer(one)))
        listed.add(`${one.table}.${one.column}`);
  } finally {
    await endSession(client);
  }
  // The children of a respelled column follow it. The loop also visits what it adds.
  for (const name of listed)
    for (const { table, column, key, parentColumn } of references)
      if (name === `${key.table}.${parentColumn}`) listed.add(`${table}.${column}`);
  return [...listed];
};
