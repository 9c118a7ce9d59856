/** Finds, while users are still online, the PostgreSQL sessions that would block a restore and that the role may not end. */
import { bash } from './bash.ts';
import { postgresMayEnd } from './hold-queries.ts';

/**
 * A session counts if it lasts three seconds. A superuser's, or one that keeps a transaction open, is a `problem`. Any
 * other gets a warning, because it may be the application's and end when that stops. Our own probes close theirs within 30 s.
 */
export const checkSessions = bash`
check_sessions() {
  local found blocks sessions text
  local from="FROM pg_stat_activity JOIN pg_roles r ON r.oid = usesysid WHERE datname = current_database()
    AND application_name <> 'perennial-check' AND NOT (${postgresMayEnd})"
  found=$(sql "$db" <<<"SELECT string_agg(gid, ', ') FROM pg_prepared_xacts WHERE database = current_database() AND prepared < now() - interval '3 s'")
  [[ -z $found || $kind = safety-copy ]] || problem "These prepared transactions would block a restore: $found. Have their owner commit or roll them back."
  found=$(sql "$db" -F ' ' <<SQL
SELECT ARRAY(SELECT pid $from) AS seen, ARRAY(SELECT DISTINCT virtualtransaction FROM pg_locks WHERE relation IS NOT NULL) AS open \gset
SELECT count(pg_sleep(3)) WHERE :'seen' <> '{}' \gset
SELECT rolsuper OR pid IN (SELECT pid FROM pg_locks WHERE virtualtransaction = ANY (:'open') AND pid IS NOT NULL),
  string_agg(concat(rolname, ' #', pid, ' (' || nullif(application_name, '') || ')'), ', ') $from AND pid = ANY (:'seen') GROUP BY 1;
SQL
  )
  [ -z "$found" ] || while read -r blocks sessions; do
    text="Sessions that this role may not end would block a restore of $db: $sessions."
    if [[ $blocks = t && $kind != safety-copy ]]; then
      problem "$text Close them, or set BACKUP_DATABASE_URL to a role that may end them."
    else echo "WARNING: $text Close those that are not the application's."; fi
  done <<<"$found"
}`;
