/** What the comparison needs of a database engine. */
import { hash } from 'node:crypto';
import type { TableChecksums } from '@perennial/domain/delivery/upgrade/data/schema';
import type { Reader } from '../../probe/reader.ts';
import { isPermissionDenied } from '../../probe/sql.ts';

/** Runs one of our own queries in a read-only transaction. */
export type Query = Reader['runOwn'];

/** `value` is the SQL expression of its text, and `rounded` that of a FLOAT as mysqldump prints it. */
export type Column = { name: string; value: string; rounded?: string; isKey: boolean };

/** `source` is what follows FROM. */
export type Table = { name: string; source: string; columns: Column[] };

/** SQL expressions over the rows of `from`. */
export type RowHashes = {
  /** Statements that must precede the query. */
  setup: string;
  from: string;
  /** A 64-bit hash of the row's key. */
  id: string;
  /** A 32-bit number from the key, which spreads rows over groups. */
  spread: string;
  /** 1 if the row was written after `position`. */
  written?: string;
  /** A hash for each column; NULL for NULL. From method 2 on, it is below `modulus`. */
  cells: string[];
};

/** Small enough to add as JavaScript numbers. */
export const modulus = 2 ** 48;

export type Catalogue = Pick<TableChecksums, 'unreadable' | 'position'> & {
  database: string;
  tables: Table[];
  hashes: (table: Table, key: readonly Column[], position: string | undefined) => RowHashes;
};

/** From one row for each column: table name, source, column name, value, `1` for a key column, and rounded value. */
export const tablesIn = (rows: readonly (string | null)[][]): Table[] =>
  [...Map.groupBy(rows, ([, source]) => source ?? '')].map(([source, columns]) => ({
    name: columns[0]?.[0] ?? '',
    source,
    columns: columns.flatMap(([, , name, value, isKey, rounded]) =>
      name && value ? { name, value, isKey: isKey === '1', ...(rounded && { rounded }) } : [],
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

/** An agent sends at most 1 MiB at a time. */
export const pageBytes = 500_000;
