import { collectorLimits } from '@perennial/domain/prevention/collector/rules';
import type { Query } from '../../upgrade/data/catalogue.ts';
import { errorCodeOf } from '../outage.ts';
import type { Row } from '../reader.ts';
import { isPermissionDenied } from '../sql.ts';
import { maskSql } from './mask-sql.ts';
import type { Session, SessionReader } from './sessions.ts';

const sessionsSql = (names: string): string => `
SELECT p.id, p.db, concat(p.user, '@', p.host),
  t.trx_state = 'LOCK WAIT' OR p.state LIKE 'Waiting for%lock' OR p.state IN ('User lock', 'Waiting for table flush'),
  p.info IS NOT NULL, p.time, timestampdiff(SECOND, t.trx_started, now()), if(hex(p.db) IN (${names}), left(p.info, 1000), NULL), p.state
FROM information_schema.processlist p LEFT JOIN information_schema.innodb_trx t ON t.trx_mysql_thread_id = p.id
WHERE p.id <> connection_id() ORDER BY p.info IS NULL AND t.trx_id IS NULL LIMIT ${collectorLimits.sessions}`;

/** A queue for one row has a pair for every two of its sessions, so those with its head come first. */
const headsFirst = "ORDER BY b.trx_state = 'LOCK WAIT' LIMIT 10000";

/**
 * Waiter, holder and table: for MariaDB and MySQL 5.7, and for MySQL 8. Only `data_locks` has the table there, but
 * reading it goes through every locked row, and stalls the server's other updates meanwhile.
 */
const rowWaits = [
  `SELECT r.trx_mysql_thread_id, b.trx_mysql_thread_id, l.lock_table FROM information_schema.innodb_lock_waits w
JOIN information_schema.innodb_trx r ON r.trx_requested_lock_id = w.requested_lock_id
JOIN information_schema.innodb_trx b ON b.trx_id = w.blocking_trx_id AND b.trx_lock_structs > 0
JOIN information_schema.innodb_locks l ON l.lock_id = w.requested_lock_id ${headsFirst}`,
  `SELECT r.trx_mysql_thread_id, b.trx_mysql_thread_id, NULL FROM performance_schema.data_lock_waits w
JOIN information_schema.innodb_trx r ON r.trx_id = w.requesting_engine_transaction_id
JOIN information_schema.innodb_trx b ON b.trx_id = w.blocking_engine_transaction_id ${headsFirst}`,
];

/** Session, database, table, mode and status. MariaDB's plugin lists only granted locks. */
const tableLocks = [
  `SELECT t.processlist_id, l.object_schema, l.object_name, l.lock_type, l.lock_status FROM performance_schema.metadata_locks l
JOIN performance_schema.threads t ON t.thread_id = l.owner_thread_id WHERE l.object_type = 'TABLE' LIMIT 10000`,
  `SELECT thread_id, table_schema, table_name, lock_mode, 'GRANTED' FROM information_schema.metadata_lock_info
WHERE table_name <> '' LIMIT 10000`,
];

/** The first result with rows. If every view is missing or denied, the waiters are reported without a holder. */
const firstAvailable = async (query: Query, variants: readonly string[]): Promise<Row[]> => {
  for (const sql of variants) {
    const rows = await query(sql).catch((error: unknown) => {
      if (isPermissionDenied(error) || /^ER_(UNKNOWN|NO_SUCH)_TABLE$/.test(errorCodeOf(error) ?? ''))
        return [];
      throw error;
    });
    if (rows.length > 0) return rows;
  }
  return [];
};

type TableLock = { id: number; database: string; table: string; isStrong: boolean; isGranted: boolean };

const holdersFor = (waiter: Session, locks: TableLock[]): TableLock[] => {
  const pending = locks.find(({ id, isGranted }) => id === waiter.id && !isGranted);
  const words = new Set(waiter.statement.toLowerCase().split(/[^\p{L}\d_$]+/u));
  const isWanted = ({ database, table }: TableLock): boolean =>
    pending
      ? database === pending.database && table === pending.table
      : words.has(table.toLowerCase()) && (database === waiter.database || words.has(database.toLowerCase()));
  const holders = locks.filter((lock) => lock.isGranted && lock.id !== waiter.id && isWanted(lock));
  // Shared locks block others only through a statement, such as ALTER TABLE, that waits for them.
  return holders.some(({ isStrong }) => isStrong) ? holders.filter(({ isStrong }) => isStrong) : holders;
};

export const mysqlSessions: SessionReader = {
  databases: `SELECT name, hex(name) = hex(DATABASE()), EXISTS (SELECT 1 FROM information_schema.schema_privileges
  WHERE CAST(name AS BINARY) LIKE CAST(table_schema AS BINARY) AND hex(replace(grantee, '''', '')) = hex(current_user()))
FROM (SELECT CAST(db AS BINARY) AS name FROM information_schema.processlist WHERE db IS NOT NULL
  UNION SELECT CAST(schema_name AS BINARY) FROM information_schema.schemata) names`,
  async sessions(query, names) {
    // The zone of trx_started.
    await query("SET time_zone = 'SYSTEM'");
    try {
      // Without PROCESS, the process list silently omits other accounts. This view fails instead.
      await query('SELECT count(*) FROM information_schema.innodb_trx');
    } catch (error) {
      if (isPermissionDenied(error)) return undefined;
      throw error;
    }
    return (await query(sessionsSql(names))).map(
      ([id, database = null, account, waits, runs, stateS, transactionS, statement, state]): Session => ({
        id: Number(id),
        database,
        account: account ?? '',
        state: waits === '1' ? 'waiting' : runs === '1' ? 'running' : 'idle',
        waitsForTable: state?.startsWith('Waiting for table'),
        stateMs: Number(stateS) * 1_000,
        transactionMs: transactionS ? Number(transactionS) * 1_000 : undefined,
        statement: maskSql(statement ?? '', 'mysql'),
        blockedBy: [],
      }),
    );
  },
  async addLocks(query, sessions) {
    const waiters = new Map(sessions.filter(({ state }) => state === 'waiting').map((one) => [one.id, one]));
    if (waiters.size === 0) return;
    for (const [id, holder, name] of await firstAvailable(query, rowWaits)) {
      const waiter = waiters.get(Number(id));
      if (!waiter || id === holder) continue;
      const [, database, table] = /^`(.+?)`\.`(.+?)`/.exec(name ?? '') ?? [];
      waiter.blockedBy.push(Number(holder));
      if (database && table) waiter.lock = { database, table };
    }
    const forTables = sessions.filter(({ waitsForTable }) => waitsForTable);
    if (forTables.length === 0) return;
    const locks = (await firstAvailable(query, tableLocks)).map(
      ([id, database, table, mode, status]): TableLock => ({
        id: Number(id),
        database: database ?? '',
        table: table ?? '',
        isStrong: /_NO_|READ_ONLY|EXCLUSIVE/.test(mode ?? ''),
        isGranted: status === 'GRANTED',
      }),
    );
    for (const waiter of forTables) {
      const holders = holdersFor(waiter, locks);
      waiter.blockedBy = [...new Set(holders.map(({ id }) => id))];
      waiter.lock = holders[0];
    }
  },
};
