/** The built-in queries, for PostgreSQL 12, MySQL 8, MariaDB 10.11 and later. They return no number where the role sees too little. */

import type { DatabaseEngine } from '../../delivery/site-data/rules.ts';
import { canonicalText } from '../../platform/signature/canonicalize.ts';
import type { Probe } from './rules.ts';

/** `earlier` is the PostgreSQL query of earlier releases, which stored plans and signed check sets still hold. */
export type BuiltInQuery = Record<DatabaseEngine, Probe> & { earlier?: Probe };

const sql = (query: string, maxRows = 5): Probe => ({ how: 'sql', query, maxRows, timeoutMs: 30_000 });

const seesAll = "pg_has_role('pg_read_all_stats', 'USAGE')";
const ownDatabase = 'dbid = (SELECT oid FROM pg_database WHERE datname = current_database())';
const mysqlTables = "information_schema.tables WHERE table_schema = DATABASE() AND table_type <> 'VIEW'";

export const minCalls = 5;

/** The busiest statements are included, because a long history hides that one has become slow. */
const slowestAndBusiest = (select: string): string =>
  `(${select} ORDER BY 1 DESC LIMIT 100)\nUNION (${select} ORDER BY 5 DESC LIMIT 100)\nORDER BY 1 DESC`;

export const serverVersion: Probe = sql('SELECT version()', 1);

/** Columns: mean ms, text, id, calls, total ms. */
export const slowQueries: BuiltInQuery = {
  // PostgreSQL 13 renamed total_time.
  postgresql: sql(
    `WITH statements AS (
  SELECT min(left(query, 200)) AS query, queryid, sum(calls) AS calls,
    sum(coalesce(to_jsonb(s) ->> 'total_exec_time', to_jsonb(s) ->> 'total_time')::numeric) AS total
  FROM pg_stat_statements s WHERE ${seesAll} AND ${ownDatabase}
  GROUP BY queryid HAVING sum(calls) >= ${minCalls})
${slowestAndBusiest('SELECT round(total / calls), query, queryid, calls, round(total) FROM statements')}`,
    200,
  ),
  mysql: sql(
    slowestAndBusiest(`SELECT round(avg_timer_wait / 1e9), left(digest_text, 200), left(digest, 16), count_star, round(sum_timer_wait / 1e9)
FROM performance_schema.events_statements_summary_by_digest WHERE schema_name = DATABASE() AND count_star >= ${minCalls}`),
    200,
  ),
  earlier: sql(`SELECT round(mean_exec_time), left(query, 200) FROM pg_stat_statements
WHERE calls >= 5 AND ${seesAll} AND ${ownDatabase}
ORDER BY 1 DESC`),
};

export const longTransactions: BuiltInQuery = {
  postgresql: sql(
    `SELECT round(extract(epoch FROM clock_timestamp() - xact_start)), usename || ' (pid ' || pid || ')'
FROM pg_stat_activity
WHERE xact_start IS NOT NULL AND backend_type = 'client backend' AND datname = current_database() AND ${seesAll}
ORDER BY 1 DESC`,
    3,
  ),
  // trx_started is in the system's time zone, whatever the session's is.
  mysql: sql(
    `SELECT timestampdiff(SECOND, trx_started, convert_tz(utc_timestamp(), '+00:00', 'SYSTEM')), concat('thread ', trx_mysql_thread_id)
FROM information_schema.innodb_trx
UNION ALL SELECT 0, NULL ORDER BY 1 DESC`,
    3,
  ),
};

export const tableSizes: BuiltInQuery = {
  postgresql: sql(
    `SELECT pg_total_relation_size(relid), schemaname || '.' || relname FROM pg_stat_user_tables
ORDER BY 1 DESC NULLS LAST`,
    30,
  ),
  mysql: sql(`SELECT data_length + index_length, table_name FROM ${mysqlTables} ORDER BY 1 DESC`, 30),
};

export const databaseSize: BuiltInQuery = {
  postgresql: sql('SELECT pg_database_size(current_database())', 1),
  mysql: sql(`SELECT sum(data_length + index_length) FROM ${mysqlTables}`, 1),
};

export const noJobHistory = 'MySQL keeps no history of its events. Query the job table of the ERP instead.';

export const failedJobs: BuiltInQuery = {
  postgresql: sql(`SELECT count(*) FILTER (WHERE status = 'failed'), NULL FROM cron.job_run_details
WHERE coalesce(start_time, end_time, now()) > now() - interval '30 days'
HAVING count(*) > 0 AND NOT row_security_active('cron.job_run_details')
UNION ALL SELECT NULL, format('Row security hides the jobs of other roles. Run ALTER ROLE %I BYPASSRLS, or query a view.', current_user)
WHERE row_security_active('cron.job_run_details')`),
  mysql: sql(`SELECT NULL, '${noJobHistory}'`),
  earlier: sql(`SELECT count(*) FILTER (WHERE status = 'failed') FROM cron.job_run_details
WHERE start_time > now() - interval '30 days' HAVING count(*) > 0`),
};

/** Returns the built-in query that a probe is an unedited copy of. */
export const builtInOf = (probe: Probe | undefined): BuiltInQuery | undefined =>
  probe &&
  [slowQueries, longTransactions, tableSizes, databaseSize, failedJobs].find((one) =>
    Object.values(one).some((variant) => canonicalText(variant) === canonicalText(probe)),
  );

/** A built-in query in the engine's dialect. Any other probe is returned as it is. */
export const inDialect = (probe: Probe, engine: DatabaseEngine = 'postgresql'): Probe =>
  builtInOf(probe)?.[engine] ?? probe;
