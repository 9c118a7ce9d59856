import { collectorLimits } from '@perennial/domain/prevention/collector/rules';
import { maskSql } from './mask-sql.ts';
import type { Session, SessionReader } from './sessions.ts';

const age = (column: string): string => `round(1000 * extract(epoch FROM clock_timestamp() - ${column}))`;

const sessionsSql = (names: string): string => `
WITH wanted AS (
  SELECT pid, min(relation::regclass::text) AS name FROM pg_locks
  WHERE (NOT granted OR locktype = 'tuple') AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
  GROUP BY pid)
SELECT pid, datname, concat(usename, '@', host(client_addr)), wait_event_type = 'Lock', state = 'active' AND backend_type = 'client backend',
  ${age('state_change')}, CASE WHEN backend_type = 'client backend' THEN ${age('xact_start')} END,
  CASE WHEN upper(encode(convert_to(datname, 'UTF8'), 'hex')) IN (${names}) THEN left(query, 1000) END,
  CASE WHEN wait_event_type = 'Lock' THEN array_to_string((pg_blocking_pids(pid))[1:20], ',') END, wanted.name
FROM pg_stat_activity LEFT JOIN wanted USING (pid)
WHERE datname IS NOT NULL AND pid <> pg_backend_pid()
ORDER BY xact_start LIMIT ${collectorLimits.sessions}`;

export const postgresSessions: SessionReader = {
  databases: `SELECT datname, (datname = current_database())::int,
  EXISTS (SELECT FROM aclexplode(datacl) JOIN pg_roles r ON r.oid = grantee WHERE rolname = current_user)::int FROM pg_database`,
  async sessions(query, names) {
    // Without these, other sessions are listed, but look as if they did nothing.
    const [sees] = await query(
      "SELECT pg_has_role('pg_read_all_stats', 'USAGE') AND current_setting('track_activities')::bool",
    );
    if (sees?.[0] !== 't') return undefined;
    return (await query(sessionsSql(names))).map(
      ([
        id,
        database = null,
        account,
        waits,
        runs,
        stateMs,
        transactionMs,
        statement,
        blockers,
        table,
      ]): Session => ({
        id: Number(id),
        database,
        account: account ?? '',
        state: waits === 't' ? 'waiting' : runs === 't' ? 'running' : 'idle',
        stateMs: Number(stateMs),
        transactionMs: transactionMs ? Number(transactionMs) : undefined,
        statement: maskSql(statement ?? '', 'postgresql'),
        blockedBy: blockers ? blockers.split(',').map(Number) : [],
        lock: database && table ? { database, table } : undefined,
      }),
    );
  },
};
