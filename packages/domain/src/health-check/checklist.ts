/** The default checklist. Its queries are for PostgreSQL, and return NULL where the role cannot see enough to judge. */
import type { Probe } from '../probe/rules.ts';
import type { ChecklistItem, PlanSettings } from './rules.ts';

const sql = (query: string, maxRows = 5): Probe => ({ how: 'sql', query, maxRows, timeoutMs: 30_000 });

const seesAll = "pg_has_role('pg_read_all_stats', 'USAGE')";

export const databaseSize: Probe = sql('SELECT pg_database_size(current_database())', 1);

export const defaultChecklist: ChecklistItem[] = [
  { id: 'availability', kind: 'availability' },
  { id: 'response-time', kind: 'response-time', max: 2_000 },
  {
    ...{ id: 'slow-queries', kind: 'probe', max: 1_000, unit: 'ms' },
    probe: sql(`SELECT round(mean_exec_time), left(query, 200) FROM pg_stat_statements
WHERE calls >= 5 AND ${seesAll} AND dbid = (SELECT oid FROM pg_database WHERE datname = current_database())
ORDER BY 1 DESC`),
  },
  {
    ...{ id: 'long-transactions', kind: 'probe', max: 600, unit: 's' },
    probe: sql(
      `SELECT round(extract(epoch FROM clock_timestamp() - xact_start)), usename || ' (pid ' || pid || ')'
FROM pg_stat_activity
WHERE xact_start IS NOT NULL AND backend_type = 'client backend' AND datname = current_database() AND ${seesAll}
ORDER BY 1 DESC`,
      3,
    ),
  },
  {
    ...{ id: 'table-growth', kind: 'table-growth', max: 50 },
    probe: sql(
      `SELECT pg_total_relation_size(relid), schemaname || '.' || relname FROM pg_stat_user_tables
ORDER BY 1 DESC NULLS LAST`,
      30,
    ),
  },
  { id: 'disk', kind: 'capacity', resource: 'disk' },
  { id: 'database', kind: 'capacity', resource: 'database' },
  {
    ...{ id: 'failed-jobs', kind: 'probe', max: 0 },
    probe: sql(`SELECT count(*) FILTER (WHERE status = 'failed') FROM cron.job_run_details
WHERE start_time > now() - interval '30 days' HAVING count(*) > 0`),
  },
  { id: 'backup-age', kind: 'backup-age' },
  { id: 'certificate', kind: 'certificate', min: 30 },
  { id: 'version-drift', kind: 'version-drift' },
];

export const defaultPlan: PlanSettings = {
  ...{ enabled: true, every: 'month', day: 1, hour: 6, graceDays: 5 },
  checklist: defaultChecklist,
};

/** The probe that an item runs at a site, if any. */
export const probeOf = ({ kind, probe }: ChecklistItem, url: string | undefined): Probe | undefined => {
  if (probe || kind !== 'certificate') return probe;
  if (!url?.toLowerCase().startsWith('https:')) return undefined;
  return { how: 'certificate', host: 'site', port: Number(new URL(url).port || 443), timeoutMs: 10_000 };
};
