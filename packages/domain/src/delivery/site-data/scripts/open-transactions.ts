/**
 * Ends the transactions that others have left open in a site's database. One would make a migration wait until it times out,
 * and the statement of a step that has timed out would keep running. The scripts need the engine's `db_connect`.
 */
import type { DatabaseEngine } from '../rules.ts';
import { bash } from './bash.ts';
import { postgresMayEnd } from './hold-queries.ts';
import { blockersScript } from './hold-sessions.ts';

/**
 * A transaction counts if it lasts two seconds, and has locked a table or is our own role's. Those that wait are ended
 * first, or they would go ahead.
 */
const postgresql = bash`
db_blockers() {
  local found
  found=$(sql "$maintenance" -v name="$1" -v ends="\${PERENNIAL_END_SESSIONS:-0}" <<'SQL'
\set open 'FROM pg_stat_activity a JOIN pg_roles r ON r.oid = usesysid JOIN pg_locks l USING (pid) WHERE (l.relation IS NOT NULL OR usename = session_user)'
SELECT coalesce(array_agg(virtualtransaction), '{}') AS seen :open AND datname = :'name' \gset
SELECT pg_sleep(2) WHERE :'seen' <> '{}';
SELECT CASE WHEN NOT may THEN E'left\t' || who WHEN pg_terminate_backend(pid) THEN E'writer\tended\tsession\t' || who END
FROM (SELECT pid, concat(rolname, '@' || host(client_addr), ' #', pid) AS who, bool_and(granted) AS runs,
    :'ends' = '1' AND ${postgresMayEnd} AS may
  :open AND virtualtransaction = ANY (:'seen') GROUP BY pid, who, may ORDER BY runs OFFSET 0) sessions;
SQL
  )
  sed -n '/^writer/p' <<<"$found"
  found=$(sed -n 's/^left\t//p' <<<"$found" | paste -sd,)
  [ -z "$found" ] || fail "Other sessions lock database $1. End them and retry, or grant pg_signal_backend and allow endSessions. Sessions: $found"
}`;

const eachDatabase = bash`
mapfile -t databases <<<"\${PERENNIAL_DATABASES:-$db}"
for name in "\${databases[@]}"; do db_blockers "$name"; done`;

/** Fails if one remains, and names it. */
export const endOpenTransactions = (engine: DatabaseEngine): string =>
  `${{ postgresql, mysql: blockersScript.mysql }[engine]}\n${eachDatabase}`;
