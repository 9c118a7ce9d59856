import { ourMark } from '../cutover/freeze-mysql.ts';
import { positionOf, stepUpTo } from '../cutover/sequence-state.ts';
import { isOwnObject } from '../own-objects.ts';
import type { Counter } from '../ports.ts';
import { catalogColumns, tablesIn } from './catalog.ts';
import { ident, literal, qualified } from './identifier.ts';
import type { CatalogColumn } from './kinds.ts';
import { autoIncrementSeries, readSequence } from './sequences.ts';
import { endSession, type MysqlSession, openSession, textRows } from './session.ts';

/** The sequence whose next number is the column's default. */
export const defaultSequence = (column: CatalogColumn): { database: string; name: string } | undefined => {
  const [, database, name] = /^nextval\(`([^`]+)`\.`([^`]+)`\)$/.exec(column.default ?? '') ?? [];
  return database && name ? { database, name } : undefined;
};

/** The position of each column's AUTO_INCREMENT or sequence. */
export const readCounters = async (
  client: MysqlSession,
  database: string,
  tables: readonly string[],
): Promise<Counter[]> => {
  const counters: Counter[] = [];
  const { start, step } = await autoIncrementSeries(client);
  for (const one of await catalogColumns(client, database, tables)) {
    const { table, name: column, extra } = one;
    const sequence = defaultSequence(one);
    const state = sequence && (await readSequence(client, sequence.database, sequence.name));
    if (state) counters.push({ table, column, ...positionOf(state) });
    if (!extra.includes('auto_increment')) continue;
    // From the table's definition, because MySQL 8 caches the catalogue's number for a day.
    const [row] = await textRows(client, `SHOW CREATE TABLE ${qualified(database, table)}`);
    const next = BigInt(/^\).*? ENGINE=\w+ AUTO_INCREMENT=(\d+)/m.exec(row?.[1] ?? '')?.[1] ?? 1);
    counters.push({ table, column, last: `${stepUpTo(start, next, step) - step}`, step: `${step}` });
  }
  return counters;
};

/**
 * Tries to move AUTO_INCREMENT past `last` by an insert that is rolled back, which needs neither the ALTER privilege nor a
 * metadata lock. A table with INSERT triggers is left alone, because what they do may not roll back. The session must be
 * exempt from a freeze, and must not check foreign keys.
 */
export const skipNumbers = async (
  client: MysqlSession,
  database: string,
  { table, column, last }: Counter,
): Promise<void> => {
  const run = (sql: string) => textRows(client, sql);
  const triggers = await run(
    `SELECT TRIGGER_NAME FROM information_schema.TRIGGERS
     WHERE EVENT_OBJECT_SCHEMA = ${literal(database)} AND EVENT_OBJECT_TABLE = ${literal(table)} AND EVENT_MANIPULATION = 'INSERT'`,
  );
  const [engine] = (
    await run(`SELECT ENGINE FROM information_schema.TABLES WHERE ${tablesIn(database, [table])}`)
  ).flat();
  if (engine !== 'InnoDB' || triggers.some(([name]) => !isOwnObject(name ?? ''))) return;
  await run('BEGIN');
  // IGNORE fills the other columns. After a SELECT, a duplicate moves the counter too.
  await run(`INSERT IGNORE INTO ${qualified(database, table)} (${ident(column)}) SELECT ${BigInt(last)}`);
  await run('ROLLBACK');
};

/** Skips the numbers that the other system has issued to rows which no longer exist. */
export const advanceCounters = async (
  connectionString: string,
  database: string,
  issued: readonly Counter[],
): Promise<void> => {
  const { client } = await openSession(connectionString);
  try {
    for (const sql of ['SET SESSION TRANSACTION READ WRITE', ourMark, 'SET foreign_key_checks = 0'])
      await textRows(client, sql);
    const own = await readCounters(
      client,
      database,
      issued.map(({ table }) => table),
    );
    for (const counter of issued)
      if (
        own.some(
          ({ table, column, last }) =>
            table === counter.table && column === counter.column && BigInt(last) < BigInt(counter.last),
        )
      )
        await skipNumbers(client, database, counter);
  } finally {
    await endSession(client);
  }
};
