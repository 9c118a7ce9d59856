import type { SourceServer } from '../ports.ts';
import { SourceError } from '../source-error.ts';
import { type MysqlSession, namedRows, ourQuery, textRows } from './session.ts';
import type { SessionPool } from './session-pool.ts';

/**
 * `Threads_running` can be asked by everybody. It counts ours, too, which our own user sees in the process list, and those
 * that feed or are replicas, which only a user with the right PROCESS sees there.
 */
const busy = async (client: MysqlSession): Promise<number> => {
  const [running] = await textRows(client, "SHOW GLOBAL STATUS LIKE 'Threads_running'");
  const [others] = await textRows(
    client,
    `SELECT COUNT(*) FROM information_schema.PROCESSLIST
     WHERE INFO LIKE '${ourQuery}%' OR USER = 'system user' OR COMMAND LIKE 'Binlog Dump%'`,
  );
  return Math.max(0, Number(running?.[1] ?? 0) - Number(others?.[0] ?? 0));
};

/** In the words of MariaDB, of MySQL, and of MySQL before 8.0.22. */
const replicaStatus = ['SHOW ALL SLAVES STATUS', 'SHOW REPLICA STATUS', 'SHOW SLAVE STATUS'];

const statusOf = async (client: MysqlSession): Promise<Record<string, string | null>[]> => {
  for (const sql of replicaStatus)
    try {
      return await namedRows(client, sql);
    } catch (error) {
      if (!(error instanceof SourceError && error.code === 'ER_PARSE_ERROR')) throw error;
    }
  return [];
};

/** Of several primaries the one that is furthest ahead. NULL: nothing is applied now, which is nobody's fault but its own. */
export const replicaLagMs = async (client: MysqlSession): Promise<number> => {
  const behind = (await statusOf(client)).map(
    (row) => Number(row.Seconds_Behind_Master ?? row.Seconds_Behind_Source ?? 0) * 1_000,
  );
  return Math.max(0, ...behind);
};

/** Undefined where this user may not ask. The right to it has another name in every other release: the server knows best. */
const statusIfSeen = async (client: MysqlSession) => {
  try {
    return await statusOf(client);
  } catch (error) {
    if (error instanceof SourceError && error.code === 'ER_SPECIFIC_ACCESS_DENIED_ERROR') return undefined;
    throw error;
  }
};

export const maySeeLag = async (client: MysqlSession): Promise<boolean> =>
  (await statusIfSeen(client)) !== undefined;

/** MariaDB tells everybody how many primaries it follows now; undefined elsewhere. */
const primaries = async (client: MysqlSession): Promise<number | undefined> => {
  const [row] = await textRows(client, "SHOW GLOBAL STATUS LIKE 'Slaves_running'");
  return row === undefined ? undefined : Number(row[1]);
};

/**
 * Whether it is a replica whose triggers do not see what its primary changes: what comes row by row fires none, unless
 * MariaDB is told otherwise. How the primary writes its log is not known here. Null: this user may not know.
 */
export const areTriggersBlind = async (client: MysqlSession): Promise<boolean | null> => {
  const [fires] = await textRows(client, "SHOW GLOBAL VARIABLES LIKE 'slave_run_triggers_for_rbr'");
  if (fires !== undefined && fires[1] !== 'NO') return false;
  const count = (await statusIfSeen(client))?.length ?? (await primaries(client));
  return count === undefined ? null : count > 0;
};

export const mysqlServer = (pool: SessionPool): SourceServer => ({
  busy: () => pool.use(busy),
  lagMs: () => pool.use(replicaLagMs),
});
