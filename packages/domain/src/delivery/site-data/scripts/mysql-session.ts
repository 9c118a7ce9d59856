/**
 * The settings of a script's MySQL sessions. A session need not get the character set that its client asks for: the
 * server's `init_connect` can replace it, and a server falls back to its default for a collation that it does not know.
 */
import { bash } from './bash.ts';

/**
 * `session CHARSET` prints the statement that the client runs after `init_connect`.
 * `require_session` leaves a failure to connect to the step's next statement, which knows what it was about to do.
 * Without NO_AUTO_CREATE_USER, which MySQL 8 has dropped, a GRANT would create a missing account with no password.
 */
export const session = bash`
session() {
  echo "SET NAMES $1, time_zone = '+00:00', autocommit = 1, sql_select_limit = ~0, sql_safe_updates = 0, sql_quote_show_create = 1,
    sql_mode = concat('NO_ENGINE_SUBSTITUTION', if(0 /*!80011 + 1 */, '', ',NO_AUTO_CREATE_USER'))"
}
require_session() {
  local got
  got=$(sql -e "SELECT concat_ws(' ', @@character_set_client, @@character_set_results, @@time_zone, @@autocommit + 0)" 2>/dev/null) || return 0
  [ "$got" = 'utf8mb4 utf8mb4 +00:00 1' ] || fail "The database session did not take its settings, and has: $got. Connect directly, not through a proxy."
}`;

/** `unset_session CHARSET` prints what a program gets that cannot run `session`. `keeps CHARSET` tests that this is enough. */
export const unsetSession = bash`
unset_session() (
  login=("\${bare_login[@]}" "--default-character-set=$1")
  sql -e "SELECT concat_ws(' ', @@character_set_client, @@character_set_results, if(@@sql_select_limit = ~0, 'all', 'limited')) LIMIT 1"
)
keeps() { [ "$(unset_session "$1")" = "$1 $1 all" ]; }`;

/**
 * Only MySQL 8's mysqldump can run `session`. Any other reads the names of tables and routines in the session's
 * character set, and lists no more of them than `sql_select_limit`.
 */
export const requireExactDump = bash`
require_exact_dump() {
  local got names
  [ -z "$dumper_sets" ] || return 0
  got=$(unset_session utf8mb4)
  names=$(sql -D "$db" -e 'SELECT DATABASE(); SHOW TABLES; SELECT trigger_name FROM information_schema.triggers WHERE trigger_schema = DATABASE();
    SELECT routine_name FROM information_schema.routines WHERE routine_schema = DATABASE();
    SELECT event_name FROM information_schema.events WHERE event_schema = DATABASE()')
  [[ $got = *all && ($got = utf8*' utf8'* || $names != *[^[:print:][:space:]]*) ]] ||
    problem "The server changes the session of $dumper ($got), so it cannot save $db exactly. Remove SET NAMES and sql_select_limit from the server's settings, or set BACKUP_DATABASE_URL to an account that init_connect skips."
}`;

/** Copies without the file `session` were made by scripts that did not set their sessions. */
export const warnOfOlderCopies = bash`
warn_of_older_copies() {
  local file older=
  for file in "$root"/\${PERENNIAL_SITE:-*}/*/{,*/}*/database.sql; do
    [[ ! -e $file || -e \${file%/*}/session || \${file%/*} = */db-* ]] || older+=" \${file%/*}"
  done
  [ -z "$older" ] || { keeps utf8mb4 && keeps binary; } ||
    echo "WARNING: This server changes the character set of sessions, so these copies by an earlier release may hold ? in place of rare characters:$older"
}`;
