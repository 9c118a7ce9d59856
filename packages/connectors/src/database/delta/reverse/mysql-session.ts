import type { TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import { ourMark } from '../../cutover/freeze-mysql.ts';
import type { WrittenColumns } from '../../cutover/user-triggers.ts';
import { catalogColumns } from '../../mysql/catalog.ts';
import { ident, literal, qualified } from '../../mysql/identifier.ts';
import { introspect } from '../../mysql/introspect.ts';
import { type CatalogColumn, kindOf } from '../../mysql/kinds.ts';
import { ownBytes } from '../../mysql/own-bytes.ts';
import { endSession, openSession, textRows } from '../../mysql/session.ts';
import { SourceError } from '../../source-error.ts';
import { newTextEncoder, Unwritable } from '../../text-encoder.ts';
import { loggedColumn } from '../source/mysql-key.ts';
import { mysqlAppTriggers } from './mysql-app-triggers.ts';
import { lockWaitSeconds, type WriteSession } from './write-session.ts';

/** Errors that reject a value or a row. Source: MariaDB documentation, "MariaDB Error Codes". */
const refusals = new Set([
  'ER_DUP_ENTRY',
  // A trigger's own SIGNAL.
  'ER_SIGNAL_EXCEPTION',
  'ER_BAD_NULL_ERROR',
  'ER_NO_DEFAULT_FOR_FIELD',
  'ER_TRUNCATED_WRONG_VALUE',
  'ER_TRUNCATED_WRONG_VALUE_FOR_FIELD',
  'ER_WARN_DATA_OUT_OF_RANGE',
  'WARN_DATA_TRUNCATED',
  'ER_DATA_TOO_LONG',
  'ER_NO_REFERENCED_ROW',
  'ER_NO_REFERENCED_ROW_2',
  'ER_ROW_IS_REFERENCED',
  'ER_ROW_IS_REFERENCED_2',
  // MariaDB's ER_CONSTRAINT_FAILED (4025). The driver knows only MySQL's name for that number.
  'ER_INNODB_AUTOEXTEND_SIZE_OUT_OF_RANGE',
  'ER_CHECK_CONSTRAINT_VIOLATED',
  'ER_CANNOT_CONVERT_STRING',
  'ER_IMPOSSIBLE_STRING_CONVERSION',
  'ER_INVALID_JSON_TEXT',
  'ER_JSON_DOCUMENT_TOO_DEEP',
  'ER_DATA_OUT_OF_RANGE',
  'ER_CANT_CREATE_GEOMETRY_OBJECT',
]);

const number = /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i;

const assigned = (column: CatalogColumn, text: string | null, settings: TextSettings): string => {
  if (text === null) return 'NULL';
  const kind = kindOf(column);
  if (kind === 'text') return ownBytes(column, text, settings, newTextEncoder) ?? literal(text);
  // The session is in UTC, and the server rejects an explicit offset.
  if (kind === 'timestamptz') return literal(text.replace(/\+00$/, ''));
  const point = column.dataType === 'point' ? /^\((.+),(.+)\)$/.exec(text)?.slice(1) : undefined;
  if (point?.every((part) => number.test(part))) return `POINT(${point.join(', ')})`;
  if ((kind === 'bytes' || kind === 'other') && /^\\x([0-9a-f]{2})*$/i.test(text))
    return `x'${text.slice(2)}'`;
  if (kind === 'bits' && /^[01]+$/.test(text)) return `b'${text}'`;
  const plain = kind === 'integer' || kind === 'decimal' || kind === 'float';
  return plain && number.test(text) ? text : literal(text);
};

export const mysqlWriter = async (
  options: TextSettings & {
    connectionString: string;
    schema?: string;
    /** The migrated columns, which the old system's triggers must not alter. */
    written?: WrittenColumns;
  },
): Promise<WriteSession> => {
  const { client, address } = await openSession(options.connectionString);
  const database = options.schema ?? address.database;
  if (database === undefined) throw new Error('neither the plan nor the connection names a database');
  const run = (sql: string) => textRows(client, sql);
  await run('SET SESSION TRANSACTION READ WRITE');
  await run(ourMark);
  await run(`SET lock_wait_timeout = ${lockWaitSeconds}, innodb_lock_wait_timeout = ${lockWaitSeconds}`);
  // A value that does not fit is refused and never cut; zero dates were in the old system and may go back to it.
  // A key of 0 stays 0.
  await run("SET sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO'");
  const columns = new Map(
    (await catalogColumns(client, database)).map((column) => [`${column.table}\0${column.name}`, column]),
  );
  const columnOf = (table: string, name: string): CatalogColumn => {
    const column = columns.get(`${table}\0${name}`);
    if (column === undefined) throw new Error(`the old system has no column ${table}.${name}`);
    return column;
  };
  // Slow on thousands of tables, and needed only to delete rows or to write a cycle.
  let schema: ReturnType<typeof introspect> | undefined;
  const allTables = async () => {
    schema ??= introspect(client, database);
    return (await schema).tables;
  };
  /** Whether every foreign key that these values set finds its parent. */
  const hasParents = async (table: string, values: ReadonlyMap<string, string | null>): Promise<boolean> => {
    for (const key of (await allTables()).find(({ name }) => name === table)?.foreignKeys ?? []) {
      const texts = key.columns.map((name) => values.get(name));
      if (texts.includes(null) || texts.every((text) => text === undefined)) continue;
      const equal = key.references.map(
        (name, i) => `${ident(name)} = ${assigned(columnOf(key.table, name), texts[i] ?? null, options)}`,
      );
      if (
        (await run(`SELECT 1 FROM ${qualified(database, key.table)} WHERE ${equal.join(' AND ')} LIMIT 1`))
          .length === 0
      )
        return false;
    }
    return true;
  };
  return {
    triggers: await mysqlAppTriggers(client, database, [...columns.values()], options.written ?? new Map()),
    run,
    ident,
    qualified: (table) => qualified(database, table),
    ownNumbers: '',
    value: (table, name, text) => assigned(columnOf(table, name), text, options),
    keyValue: (table, name, text) => {
      const column = columnOf(table, name);
      return ownBytes(column, text, options) ?? loggedColumn(column).literal(text);
    },
    references: async (table) =>
      (await allTables()).flatMap((other) =>
        other.foreignKeys
          .filter((key) => key.table === table)
          .map((key) => ({
            table: other.name,
            columns: key.columns,
            to: key.references,
          })),
      ),
    // A failed statement leaves the transaction intact. A deadlock aborts it, but is not a data error.
    guarded: (work) => work(),
    // InnoDB checks row by row and cannot defer, so its checks are switched off and made here.
    together: async (writes) => {
      let isWhole = false;
      await run('SAVEPOINT perennial_cycle');
      await run('SET foreign_key_checks = 0');
      try {
        for (const { sql } of writes) await run(sql);
        for (const { table, values } of writes)
          if (values && !(await hasParents(table, values))) return false;
        isWhole = true;
        return true;
      } finally {
        await run('SET foreign_key_checks = 1');
        if (!isWhole) await run('ROLLBACK TO perennial_cycle');
      }
    },
    refusal: (error) => {
      if (error instanceof Unwritable) return { code: 'encoding', message: error.message };
      return error instanceof SourceError && error.code !== undefined && refusals.has(error.code)
        ? { code: error.code, message: error.message }
        : undefined;
    },
    close: () => endSession(client),
  };
};
