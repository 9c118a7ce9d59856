/**
 * Stops writes to PostgreSQL tables with statement triggers. They are ENABLE ALWAYS, so that no session or transaction
 * setting bypasses them, and creating one waits for the transactions that have written to its table.
 * Their function is in the session's current schema.
 */

import { explained } from '@perennial/domain/delivery/migration/message';
import { CodedError } from '@perennial/messages/coded-error';
import type pg from 'pg';
import { alterTables, type TableDdl, tryDdl } from '../postgres/alter-tables.ts';
import { literal } from '../postgres/identifier.ts';
import { tableParams, withParts } from '../postgres/relations.ts';
import { oneStatement, textRows } from '../postgres/session.ts';
import { endSessions, resetReadOnlyDefault } from './read-only-default.ts';

/** `tables` must be frozen; the other tables of their schemas are frozen too if the user owns them. */
export type FreezeScope = {
  schema: string;
  tables: readonly string[];
  patienceMs?: number;
  /** After this the freeze ends by itself, by the server's clock, unless `holdFreeze` was called. */
  limitMs?: number | undefined;
};

const name = 'perennial_frozen';
/** The key of the advisory lock that marks the reverse writer's session. A client cannot get it by a setting. */
const writerLock = { classid: 7_213, objid: 2 };

const rejectWrites = `IF NOT EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()
    AND classid = ${writerLock.classid} AND objid = ${writerLock.objid} AND objsubid = 2) THEN
  RAISE read_only_sql_transaction USING MESSAGE = format('table %s is read-only: it is frozen by a migration', TG_TABLE_NAME);
  END IF;`;

const defineSql = (body: string): string =>
  `CREATE OR REPLACE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp
   AS $perennial$ BEGIN ${body} RETURN NULL; END $perennial$`;

/** Takes effect on all tables at once and needs no lock on them. */
const define = async (client: pg.Client, body: string): Promise<void> => {
  await client.query(defineSql(body));
};

const serverMs = 'extract(epoch FROM clock_timestamp()) * 1000';
const limitNote = (until: number): string => `/* limit ${until} */`;

const serverTime = async (client: pg.Client): Promise<number> =>
  Math.floor(Number((await textRows(client, `SELECT ${serverMs}`))[0]?.[0]));

const rejectWritesFor = async (client: pg.Client, limitMs: number): Promise<string> => {
  const until = (await serverTime(client)) + Math.floor(limitMs);
  return `${limitNote(until)} IF ${serverMs} < ${until} THEN ${rejectWrites} END IF;`;
};

const bodyOf = async (client: pg.Client): Promise<string | undefined> => {
  const [row] = await textRows(
    client,
    'SELECT p.prosrc FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace WHERE n.nspname = current_schema() AND p.proname = $1',
    [name],
  );
  return row?.[0] ?? undefined;
};

/** In epoch milliseconds; undefined if there is no freeze with a limit. */
const limitOf = async (client: pg.Client): Promise<number | undefined> => {
  const until = /\/\* limit (\d+) /.exec((await bodyOf(client)) ?? '')?.[1];
  return until === undefined ? undefined : Number(until);
};

/** A freeze counts as expired this long before its limit, which leaves time to commit its extension. */
const commitMs = 1_000;

export const hasFreezeExpired = async (client: pg.Client): Promise<boolean> =>
  (await serverTime(client)) + commitMs >= ((await limitOf(client)) ?? Infinity);

/**
 * Lifts the freeze's limit and runs `statement`, atomically and in one message, so that a stalled link cannot delay the commit.
 * Returns false and does neither if the freeze has expired, since users may have written again. Idempotent.
 */
export const holdFreeze = async (client: pg.Client, statement?: string): Promise<boolean> => {
  const until = await limitOf(client);
  if (until === undefined) {
    if (statement) await client.query(statement);
    return true;
  }
  const block = `BEGIN
      ${statement ?? 'NULL'};
      ${defineSql(rejectWrites)};
      IF ${serverMs} >= ${until - commitMs} THEN RAISE SQLSTATE 'PF001'; END IF;
    EXCEPTION WHEN SQLSTATE 'PF001' THEN NULL;
    END`;
  await client.query(`DO ${literal(block)}`);
  return (await limitOf(client)) === undefined;
};

/** Gives a held freeze a limit again. Idempotent. */
export const limitFreeze = async (client: pg.Client, limitMs: number): Promise<void> => {
  if ((await stateOf(client)) === 'frozen' && (await limitOf(client)) === undefined)
    await define(client, await rejectWritesFor(client, limitMs));
};

/** `open`: the triggers are left over from a freeze and let everything through. */
const stateOf = async (client: pg.Client): Promise<'frozen' | 'open' | undefined> => {
  const body = await bodyOf(client);
  if (body === undefined) return undefined;
  return body.includes('RAISE') ? 'frozen' : 'open';
};

/** Lets this session write to frozen tables until it ends. */
export const passFreeze = async (client: pg.Client): Promise<void> => {
  await client.query('SELECT pg_advisory_lock_shared($1, $2)', [writerLock.classid, writerLock.objid]);
};

const tablesSql = `${withParts}
  SELECT c.oid::regclass, pg_has_role(c.relowner, 'USAGE'), c.oid IN (SELECT oid FROM part),
         EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND tgname = '${name}')
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE c.relkind IN ('r', 'p') AND c.relname !~ '^perennial_(change_|reverse$)' AND has_schema_privilege(n.oid, 'USAGE')
    AND (n.nspname = current_schema() OR n.oid IN (SELECT relnamespace FROM part JOIN pg_class USING (oid)))
  ORDER BY c.oid`;

const lockersOf = (client: pg.Client, table: string) =>
  textRows(
    client,
    `SELECT DISTINCT a.pid, coalesce(nullif(a.application_name, ''), a.usename::text, '') FROM pg_locks l JOIN pg_stat_activity a USING (pid)
     WHERE l.relation = $1::regclass AND l.database = a.datid AND a.datname = current_database() AND l.granted
       AND l.mode NOT IN ('AccessShareLock', 'RowShareLock') AND a.pid <> pg_backend_pid() ORDER BY 1`,
    [table],
  );

/** A transaction that does not finish by itself is ended where the user may do that, and waited for otherwise. */
const freezeBusy = async (client: pg.Client, { table, sql }: TableDdl, until: number): Promise<void> => {
  while (!(await tryDdl(client, sql))) {
    const lockers = await lockersOf(client, table);
    if (Date.now() > until) {
      const sessions = lockers.slice(0, 5).map((locker) => locker.join(' '));
      throw new CodedError(explained('freeze.tableBusy', { table, sessions: sessions.join(', ') }));
    }
    await endSessions(client, lockers);
  }
};

const runAll = async (client: pg.Client, statements: readonly string[]): Promise<void> => {
  for (const statement of statements) await oneStatement(client, statement);
};

/** Once it returns, no other session can commit a write. The plan's `statements` replace the triggers. Idempotent. */
export const freezeDatabase = async (
  client: pg.Client,
  statements: readonly string[] = [],
  { schema, tables, patienceMs = 60_000, limitMs }: FreezeScope = { schema: 'public', tables: [] },
): Promise<void> => {
  if (statements.length > 0) return runAll(client, statements);
  const found = await textRows(client, tablesSql, tableParams(schema, tables));
  const foreign = found
    .filter(([, owned, needed]) => owned !== 't' && needed === 't')
    .map(([table]) => table);
  if (foreign.length > 0)
    throw new CodedError(explained('freeze.notOwner', { tables: foreign.slice(0, 5).join(', ') }));
  await define(client, limitMs === undefined ? rejectWrites : await rejectWritesFor(client, limitMs));
  const ddl = found.flatMap(([table, owned, , there]): TableDdl[] => {
    if (!table || owned !== 't') return [];
    const create = `CREATE TRIGGER ${name} BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON ${table}
      FOR EACH STATEMENT EXECUTE PROCEDURE ${name}();`;
    // Also for a trigger that exists: this is what waits for the table's writers.
    return [
      {
        table,
        sql: `${there === 't' ? '' : create} ALTER TABLE ONLY ${table} ENABLE ALWAYS TRIGGER ${name}`,
      },
    ];
  });
  const until = Date.now() + patienceMs;
  await alterTables(client, ddl, (one) => freezeBusy(client, one, until));
};

/**
 * Writes work again at once. Dropping a trigger has to wait for the table's readers, so the trigger of a table that is being
 * read stays behind without effect until the next call. Idempotent.
 */
export const unfreezeDatabase = async (
  client: pg.Client,
  statements: readonly string[] = [],
): Promise<void> => {
  if (statements.length > 0) return runAll(client, statements);
  await resetReadOnlyDefault(client);
  if ((await stateOf(client)) === undefined) return;
  await define(client, '');
  const triggers = () =>
    textRows(
      client,
      'SELECT tgrelid::regclass FROM pg_trigger WHERE tgfoid = $1::regprocedure ORDER BY tgrelid',
      [`${name}()`],
    );
  const ddl = (await triggers()).map(([table]) => ({
    table: `${table}`,
    sql: `DROP TRIGGER ${name} ON ${table}`,
  }));
  await alterTables(client, ddl, ({ sql }) => tryDdl(client, sql, 200));
  if ((await triggers()).length === 0) await client.query(`DROP FUNCTION ${name}()`);
};

/** A target stays frozen after a rollback, but has to be emptied before another run can load it. */
export const allowEmptying = async (client: pg.Client): Promise<void> => {
  if ((await stateOf(client)) === 'frozen')
    await define(client, `IF TG_OP IN ('INSERT', 'UPDATE') THEN ${rejectWrites} END IF;`);
};

/** Sessions with uncommitted writes. The triggers have waited for all that matter; the plan's own statements have not. */
export const writersOf = async (client: pg.Client): Promise<string[]> => {
  if ((await stateOf(client)) === 'frozen') return [];
  const rows = await textRows(
    client,
    `SELECT pid || ' ' || coalesce(nullif(application_name, ''), usename::text, '') FROM pg_stat_activity
     WHERE datname = current_database() AND backend_xid IS NOT NULL AND pid <> pg_backend_pid() AND application_name NOT LIKE 'perennial%' ORDER BY pid`,
  );
  return rows.map(([who]) => who ?? '');
};
