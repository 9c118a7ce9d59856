/** What the comparison needs of a database engine. */
import { hash } from 'node:crypto';
import type { TableChecksums } from '@perennial/domain/upgrade/data/schema';
import { isPermissionDenied } from '../../probe/sql.ts';

/** Runs one of our own queries in a read-only transaction. */
export type Query = (sql: string) => Promise<(string | null)[][]>;

/** `value` is the SQL expression of its text. */
export type Column = { name: string; value: string; isKey: boolean };

/** `source` is what follows FROM. */
export type Table = { name: string; source: string; columns: Column[] };

export type Catalogue = Pick<TableChecksums, 'unreadable' | 'position'> & {
  tables: Table[];
  /** Returns the row count, the rows written after `position` or null, and a sum for each column. */
  sum: (table: Table, key: readonly Column[], position: string | undefined) => Promise<(string | null)[]>;
};

/** From one row for each column: table name, source, column name, value, and `1` for a key column. */
export const tablesIn = (rows: readonly (string | null)[][]): Table[] =>
  [...Map.groupBy(rows, ([, source]) => source ?? '')].map(([source, columns]) => ({
    name: columns[0]?.[0] ?? '',
    source,
    columns: columns.flatMap(([, , name, value, isKey]) =>
      name && value ? { name, value, isKey: isKey === '1' } : [],
    ),
  }));

/** A replica that lags would hide users' latest writes. */
export const replica = { name: '*', reason: 'The server is a read-only replica. Connect to the primary.' };

export const digestOf = (...parts: unknown[]): string =>
  hash('sha256', JSON.stringify(parts), 'base64url').slice(0, 12);

/** Resolves to undefined if the account lacks a privilege. */
export const unlessDenied = <T>(work: Promise<T>): Promise<T | undefined> =>
  work.catch((error: unknown) => {
    if (!isPermissionDenied(error)) throw error;
    return undefined;
  });
