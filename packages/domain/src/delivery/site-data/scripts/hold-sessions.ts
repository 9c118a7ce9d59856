/** Sessions that would make a restore wait. The scripts need `fail` and the engine's `db_connect`. */
import type { DatabaseEngine } from '../rules.ts';
import { bash } from './bash.ts';
import { postgresMayEnd } from './hold-queries.ts';

/** Prints the prepared XA transactions. MySQL 8 names them only to an account with XA_RECOVER_ADMIN. */
export const preparedTransactions = bash`
prepared() {
  { sql -e 'XA RECOVER' | cut -f4- | tr -cd '[:print:]\n' ||
    sql -e "SELECT concat('#', trx_id) FROM information_schema.innodb_trx WHERE trx_mysql_thread_id = 0" || true; } 2>/dev/null
}`;

/**
 * Locking every table needs no privilege to see other sessions. Without autocommit, it waits for the same transactions as
 * DROP DATABASE, prepared ones included. Altering a table that does not exist waits only for a lock on the whole server.
 */
const mysql = bash`
${preparedTransactions}
times_out() {
  local error
  error=$(sql -D "$1" 2>&1 <<<"SET autocommit = 0, innodb_table_locks = 1, lock_wait_timeout = 2, innodb_lock_wait_timeout = 2; $2") && return 1
  # A damaged table cannot be locked, but can be dropped.
  [[ $error = *'ERROR 1205'* ]]
}
is_blocked() { times_out "$1" "LOCK TABLES $2"; }
db_blockers() {
  local found tables id who which
  found=$(sql -e 'SHOW DATABASES')
  grep -qxF -- "$1" <<<"$found" || return 0
  tables=$(sql -D "$1" -e "SELECT concat(char(96), replace(table_name, char(96), char(96, 96)), char(96), ' WRITE')
    FROM information_schema.tables WHERE table_schema = DATABASE() AND table_type <> 'VIEW'" | paste -sd,)
  [ -n "$tables" ] || return 0
  ! times_out "$1" "SET lock_wait_timeout = 10; ALTER TABLE perennial_no_such_table COMMENT ''" ||
    fail 'A session holds a lock on the whole server, probably for a backup. Retry when it has finished.'
  # Wait before reading the lists: innodb_trx can lag by 0.1 s, and without the blocker every session would be ended.
  is_blocked "$1" "$tables" || return 0
  local list="SELECT id, concat(user, '@', host) FROM information_schema.processlist WHERE id <> connection_id() AND"
  local open='id IN (SELECT trx_mysql_thread_id FROM information_schema.innodb_trx)' here='db = CAST(DATABASE() AS binary)'
  local only="user IN (SELECT user FROM mysql.db GROUP BY user HAVING min(replace(db, char(92), '') = DATABASE()))"
  # The most exact list comes first. A server or an account may lack the first three. An idle session is never a candidate.
  for which in "id IN (SELECT processlist_id FROM performance_schema.threads JOIN performance_schema.metadata_locks
    ON owner_thread_id = thread_id WHERE object_schema = DATABASE())" "$here AND $open" "db IS NULL AND $open AND $only" "$here AND command <> 'Sleep'" false; do
    found=$(sql -D "$1" -e "$list $which" 2>/dev/null) || continue
    [[ -n $found || $which = false ]] || continue
    is_blocked "$1" "$tables" || return 0
    [[ \${PERENNIAL_END_SESSIONS:-} = 1 && -n $found ]] || break
    while read -r id who; do
      if sql -e "KILL $id" </dev/null; then printf 'writer\tended\tsession\t%s\n' "$who #$id"; fi
    done <<<"$found"
  done
  which=$(prepared | paste -sd,)
  [ -z "$which" ] || fail "Database $1 is locked, and these XA transactions are prepared: $which. Have their owner commit or roll them back, and retry."
  [ -n "$found" ] || found=$(sql -D "$1" -e "$list $open" 2>/dev/null) || true
  [ -n "$found" ] || found=$(sql -D "$1" -e "$list $here")
  fail "Other sessions lock database $1. End them and retry. On MySQL 8, ending one of root needs SYSTEM_USER. Sessions: \${found:-unknown; the account lacks PROCESS, or they use another database}"
}`;

/** Any session prevents the renaming of a database. Plans that say nothing about sessions have always ended them. */
const postgresql = bash`
db_blockers() {
  local try found from="FROM pg_stat_activity a JOIN pg_roles r ON r.oid = usesysid WHERE datname = :'name'"
  local who="concat(rolname, '@' || host(client_addr), ' #', pid)"
  local may=":'ends' = '1' AND ${postgresMayEnd}"
  set -- "$maintenance" -v name="$1" -v ends="\${PERENNIAL_END_SESSIONS:-1}"
  for try in 1 2 3 4 5 6; do
    found=$(sql "$@" <<<"SELECT string_agg($who, ', ') $from AND NOT ($may)")
    [ -n "$found" ] || break
    sleep 0.5
  done
  [ -z "$found" ] || fail "Other sessions use database \${3#name=}, so it was not restored. End them and retry, or grant pg_signal_backend and allow endSessions. Sessions: $found"
  sql "$@" <<<"SELECT CASE WHEN pg_terminate_backend(pid) THEN E'writer\tended\tsession\t' || $who END $from AND $may"
}`;

/** Defines `db_blockers DATABASE`, which ends the blocking sessions if the plan allows it, and fails if one remains. */
export const blockersScript: Record<DatabaseEngine, string> = { postgresql, mysql };
