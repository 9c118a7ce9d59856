import type { Encoding, TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import { passFreeze } from '../../cutover/freeze.ts';
import { alteringTriggers, switchTrigger, type WrittenColumns } from '../../cutover/user-triggers.ts';
import { encodeColumn } from '../../encoding/codec.ts';
import { postgresEncodings } from '../../encoding/recoded.ts';
import { isDataError } from '../../is-permanent-error.ts';
import { byteLiteral, ident, literal, qualified } from '../../postgres/identifier.ts';
import { openSession, textRows } from '../../postgres/session.ts';
import { encoderOf, newTextEncoder, Unwritable } from '../../text-encoder.ts';
import { shapeOf } from '../target-rows.ts';
import { lockWaitSeconds, type WriteSession } from './write-session.ts';

/** SQLSTATE of an update that sets an identity column. */
const generatedAlways = '428C9';

export const postgresWriter = async (
  options: TextSettings & {
    connectionString: string;
    schema?: string;
    timeZone?: string;
    /** Text encoding of a SQL_ASCII database. Defaults to UTF-8. */
    encoding?: Encoding;
    /** The migrated columns, which the old system's triggers must not alter. */
    written?: WrittenColumns;
  },
): Promise<WriteSession> => {
  const { connectionString, schema = 'public', timeZone, encoding = 'utf-8' } = options;
  const client = await openSession({
    connectionString,
    name: 'perennial-reverse',
    schema,
    ...(timeZone === undefined ? {} : { timeZone }),
  });
  await passFreeze(client);
  await client.query(`SET lock_timeout = '${lockWaitSeconds}s'`);
  const altering = (await alteringTriggers(client, schema, options.written ?? new Map())).filter(
    ({ owned }) => owned,
  );
  // Identity columns and OVERRIDING SYSTEM VALUE require version 10.
  const [about] = await textRows(
    client,
    "SELECT current_setting('server_encoding'), current_setting('server_version_num')::int >= 100000",
  );
  const encodingOf =
    postgresEncodings(about?.[0], options) ?? (about?.[0] === 'SQL_ASCII' ? () => encoding : undefined);
  // An untyped literal is coerced to the column's type.
  const quoted =
    (encoder: typeof encoderOf) =>
    (table: string, column: string, text: string | null): string => {
      if (text === null) return 'NULL';
      return encodingOf ? byteLiteral(encodeColumn(text, encodingOf(table, column), encoder)) : literal(text);
    };
  const guarded: WriteSession['guarded'] = async (work) => {
    await client.query('SAVEPOINT perennial_row');
    try {
      const result = await work();
      await client.query('RELEASE perennial_row');
      return result;
    } catch (error) {
      await client.query('ROLLBACK TO perennial_row');
      throw error;
    }
  };
  return {
    triggers: {
      sideEffects: [],
      // No other session ever sees them disabled, and a rollback enables them again.
      without: async (tables, work) => {
        const own = altering.filter(({ table }) => tables.includes(table));
        if (own.length === 0) return work();
        await client.query(own.map((one) => switchTrigger(one, 'DISABLE')).join(';'));
        const result = await work();
        // A table with deferred checks pending cannot be altered.
        await client.query(
          `SET CONSTRAINTS ALL IMMEDIATE; ${own.map((one) => switchTrigger(one, 'ENABLE')).join(';')}`,
        );
        return result;
      },
    },
    run: (sql) => textRows(client, sql),
    ident,
    qualified: (table) => qualified(schema, table),
    ownNumbers: about?.[1] === 't' ? ' OVERRIDING SYSTEM VALUE' : '',
    value: quoted(newTextEncoder),
    keyValue: quoted(encoderOf),
    references: async (table) => (await shapeOf(client, schema, table)).references,
    guarded,
    // Foreign keys are checked at the end of a statement.
    together: (writes) =>
      guarded(() =>
        client.query(`WITH ${writes.map(({ sql }, i) => `w${i} AS (${sql})`).join(', ')} SELECT 1`),
      ).then(() => true),
    refusal: (error) => {
      if (error instanceof Unwritable) return { code: 'encoding', message: error.message };
      if (!(error instanceof Error && 'code' in error && typeof error.code === 'string')) return undefined;
      return isDataError(error.code) || error.code === generatedAlways
        ? { code: error.code, message: error.message }
        : undefined;
    },
    close: () => client.end(),
  };
};
