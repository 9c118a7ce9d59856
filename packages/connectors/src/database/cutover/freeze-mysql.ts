/**
 * Stops writes to one MySQL or MariaDB database by triggers: `read_only` would stop every database of the server, and
 * needs rights that an ERP's own user seldom has. Creating a trigger waits for the table's writers, so the freeze holds once
 * the last one exists. TRUNCATE and DDL are not stopped.
 */

import { createHash } from 'node:crypto';
import { explained } from '@perennial/domain/delivery/migration/message';
import { CodedError } from '@perennial/messages/coded-error';
import { changeLogTable, triggerName } from '../delta/source/trigger-log.ts';
import { alterMysql, isMysqlLockTimeout } from '../delta/source/when-unlocked.ts';
import { literal, qualified } from '../mysql/identifier.ts';
import { endSession, type MysqlSession, openSession, textRows } from '../mysql/session.ts';
import { isOwnObject } from '../own-objects.ts';
import type { Freezing } from '../ports.ts';

/** Marks a session as Perennial's, which exempts it from the freeze. */
export const ourMark = 'SET @perennial_writes = 1';

const prefix = 'perennial_frozen_';
const events = ['insert', 'update', 'delete'] as const;
/** Lock timeout per table. Other queries on the table queue behind the waiting DDL. */
const waitSeconds = 20;

type Trigger = { name: string; table: string; event: string };

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16);

/** `until` is in epoch seconds. It is part of the name, where `limitOf` finds it. */
const createSql = (database: string, table: string, event: string, until?: number): string => {
  const name = `${prefix}${digestOf(table)}_${event}${until === undefined ? '' : `_${until}`}`;
  return `CREATE TRIGGER ${qualified(database, name)} BEFORE ${event} ON ${qualified(database, table)} FOR EACH ROW
   BEGIN IF @perennial_writes IS NULL${until === undefined ? '' : ` AND UNIX_TIMESTAMP() < ${until}`} THEN
     SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'this system has moved and takes no writes any more';
   END IF; END`;
};

const limitOf = ({ name }: Trigger): number => Number(/_(\d+)$/.exec(name)?.[1] ?? Infinity);

const isUnlimited = (trigger: Trigger): boolean => limitOf(trigger) === Infinity;

const serverSeconds = async (client: MysqlSession): Promise<number> =>
  Number((await textRows(client, 'SELECT UNIX_TIMESTAMP()'))[0]?.[0]);

const secondsAfter = async (client: MysqlSession, ms: number): Promise<number> =>
  (await serverSeconds(client)) + Math.floor(ms / 1_000);

/** Our triggers, in the whole database or on one table. */
export const triggersIn = async (
  client: MysqlSession,
  database: string,
  table?: string,
): Promise<Trigger[]> => {
  const rows = await textRows(
    client,
    `SELECT TRIGGER_NAME, EVENT_OBJECT_TABLE, LOWER(EVENT_MANIPULATION) FROM information_schema.TRIGGERS
     WHERE EVENT_OBJECT_SCHEMA = ${literal(database)}${table === undefined ? '' : ` AND EVENT_OBJECT_TABLE = ${literal(table)}`}`,
  );
  return rows
    .map(([name, on, event]) => ({ name: name ?? '', table: on ?? '', event: event ?? '' }))
    .filter(({ name }) => isOwnObject(name));
};

const isFreeze = ({ name }: Trigger): boolean => name.startsWith(prefix);

const unfrozenEvents = (own: readonly Trigger[], wanted: readonly string[] = events): string[] =>
  wanted.filter((event) => !own.some((trigger) => isFreeze(trigger) && trigger.event === event));

/** The change log to which every write of the table adds a row. */
const changeLogOf = (table: string, own: readonly Trigger[]): string | undefined => {
  const runs = own.flatMap(({ name }) => /^perennial_(\w+)_[0-9a-f]{10}_insert$/.exec(name)?.[1] ?? []);
  const run = runs.find((one) =>
    events.every((event) => own.some(({ name }) => name === triggerName(one, table, event))),
  );
  return run === undefined ? undefined : changeLogTable(run);
};

/** Sessions with an open transaction. Requires the PROCESS privilege. */
export const openTransactions = async (client: MysqlSession): Promise<string[]> => {
  const rows = await textRows(
    client,
    `SELECT CONCAT(p.ID, ' ', p.USER) FROM information_schema.INNODB_TRX t JOIN information_schema.PROCESSLIST p
     ON p.ID = t.trx_mysql_thread_id WHERE p.ID <> CONNECTION_ID() ORDER BY p.ID`,
  ).catch(() => []);
  return rows.map(([who]) => who ?? '');
};

/**
 * One trigger on a change log freezes all InnoDB tables that write to it, because its error undoes their statement. That
 * saves three DDL statements of downtime for each of them.
 */
export const freeze = async (client: MysqlSession, database: string, limitMs?: number): Promise<void> => {
  const until = limitMs === undefined ? undefined : await secondsAfter(client, limitMs);
  const existing = await triggersIn(client, database);
  const triggers = Map.groupBy(
    until === undefined ? existing.filter(isUnlimited) : existing,
    ({ table }) => table,
  );
  const tables = await textRows(
    client,
    `SELECT TABLE_NAME, ENGINE FROM information_schema.TABLES WHERE TABLE_SCHEMA = ${literal(database)}
     AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED') ORDER BY TABLE_NAME`,
  );
  const wanted = new Map<string, readonly string[]>();
  for (const [table, engine] of tables) {
    if (!table || isOwnObject(table)) continue;
    const log = engine === 'InnoDB' ? changeLogOf(table, triggers.get(table) ?? []) : undefined;
    wanted.set(log ?? table, log === undefined ? events : ['insert']);
  }
  for (const [table, some] of wanted)
    for (const event of unfrozenEvents(triggers.get(table) ?? [], some))
      await textRows(client, createSql(database, table, event, until)).catch(async (error: unknown) => {
        if (!isMysqlLockTimeout(error)) throw error;
        const sessions = (await openTransactions(client)).slice(0, 5).join(', ') || '?';
        throw new CodedError(explained('freeze.tableBusy', { table, sessions }));
      });
};

/** A trigger cannot be altered, so each one with a limit gets a twin without. */
const hold = async (client: MysqlSession, database: string): Promise<boolean> => {
  const triggers = (await triggersIn(client, database)).filter(isFreeze);
  const until = Math.min(...triggers.map(limitOf));
  if ((await serverSeconds(client)) >= until) return false;
  const names = new Set(triggers.map(({ name }) => name));
  for (const { name, table, event } of triggers)
    if (!names.has(name.replace(/_\d+$/, ''))) await textRows(client, createSql(database, table, event));
  return (await serverSeconds(client)) < until;
};

/** Undoes `hold`. Each trigger is dropped only once its twin with the new limit exists. */
const limit = async (client: MysqlSession, database: string, limitMs: number): Promise<void> => {
  const until = await secondsAfter(client, limitMs);
  const triggers = (await triggersIn(client, database)).filter(isFreeze);
  const names = new Set(triggers.map(({ name }) => name));
  for (const { name, table, event } of triggers.filter(isUnlimited)) {
    if (!names.has(`${name}_${until}`)) await textRows(client, createSql(database, table, event, until));
    await textRows(client, `DROP TRIGGER IF EXISTS ${qualified(database, name)}`);
  }
};

/** Keeps `keepFrozen` of an abandoned step from freezing a table during or after an unfreeze. */
const exclusively = async <T>(client: MysqlSession, database: string, work: () => Promise<T>): Promise<T> => {
  const lock = literal(`${prefix}${digestOf(database)}`);
  const [taken] = await textRows(client, `SELECT GET_LOCK(${lock}, 180)`);
  if (taken?.[0] !== '1') throw new CodedError(explained('capture.tableBusy', { table: `${database}.*` }));
  try {
    return await work();
  } finally {
    await textRows(client, `DO RELEASE_LOCK(${lock})`);
  }
};

/** Call it before capture is removed: tables that are frozen through their change log get triggers of their own. */
export const keepFrozen = async (
  client: MysqlSession,
  database: string,
  changeLog: string,
  tables: readonly string[],
): Promise<void> => {
  for (const table of tables) {
    const isFrozen = await exclusively(client, database, async () => {
      if (!(await triggersIn(client, database, changeLog)).some(isFreeze)) return false;
      const own = await triggersIn(client, database, table);
      // Without any trigger of ours the table has been dropped.
      for (const event of own.length === 0 ? [] : unfrozenEvents(own))
        await alterMysql(client, { table, sql: createSql(database, table, event) });
      return true;
    });
    if (!isFrozen) return;
  }
};

/** A table that is being read does not keep the others frozen; the error comes at the end. */
export const unfreeze = (client: MysqlSession, database: string): Promise<void> =>
  exclusively(client, database, async () => {
    const busy = new Set<string>();
    for (const { name, table } of (await triggersIn(client, database)).filter(isFreeze)) {
      if (busy.has(table)) continue;
      await textRows(client, `DROP TRIGGER IF EXISTS ${qualified(database, name)}`).catch(
        (error: unknown) => {
          if (!isMysqlLockTimeout(error)) throw error;
          busy.add(table);
        },
      );
    }
    if (busy.size > 0) throw new CodedError(explained('capture.tableBusy', { table: [...busy].join(', ') }));
  });

export const mysqlFreezing = (connectionString: string, database: string): Freezing => {
  const inSession = async <T>(work: (client: MysqlSession) => Promise<T>): Promise<T> => {
    const { client } = await openSession(connectionString);
    try {
      await textRows(client, 'SET SESSION TRANSACTION READ WRITE');
      await textRows(client, `SET SESSION lock_wait_timeout = ${waitSeconds}`);
      return await work(client);
    } finally {
      await endSession(client);
    }
  };
  const step = (statements: readonly string[], builtIn: (client: MysqlSession) => Promise<void>) =>
    inSession(async (client) => {
      if (statements.length === 0) await builtIn(client);
      for (const statement of statements) await textRows(client, statement);
    });
  return {
    freeze: (statements, _tables, limitMs) =>
      step(statements ?? [], (client) => freeze(client, database, limitMs)),
    hold: () => inSession((client) => hold(client, database)),
    limit: (limitMs) => inSession((client) => limit(client, database, limitMs)),
    unfreeze: (statements = []) => step(statements, (client) => unfreeze(client, database)),
    // The freeze has waited for every writer.
    writers: async () => [],
  };
};
