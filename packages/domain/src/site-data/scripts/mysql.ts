/** MySQL cannot rename a database, so it is dropped and loaded again, after its dump and the privileges were checked. */
import { bash, type EngineScripts } from './bash.ts';

export const mysqlClient = bash`
client=$(command -v mariadb || echo mysql)
sql() { "$client" "\${login[@]}" --batch --raw --skip-column-names --skip-force --binary-mode --comments --connect-timeout=20 "$@"; }
identifier() { local tick='\`'; printf %s "$tick\${1//$tick/$tick$tick}$tick"; }
definers="SELECT definer, 1 AS logged FROM information_schema.triggers WHERE trigger_schema = DATABASE()
  UNION SELECT definer, routine_type = 'FUNCTION' FROM information_schema.routines WHERE routine_schema = DATABASE()
  UNION SELECT definer, 0 FROM information_schema.events WHERE event_schema = DATABASE()
  UNION SELECT definer, 0 FROM information_schema.views WHERE table_schema = DATABASE()"`;

const connect = bash`
dumper=$(command -v mariadb-dump || echo mysqldump)
url_part() {
  case $1=$2 in
    dbname=*) db=$2 ;;
    password=*) export MYSQL_PWD=$2 ;;
    host=*) login+=("--host=$2" --protocol=tcp) ;;
    socket=* | socketPath=*) login+=("--socket=$2" --host=localhost --protocol=socket) ;;
    user=* | port=* | ssl-ca=* | ssl-cert=* | ssl-key=*) login+=("--$1=$2") ;;
    ssl=false | sslmode=disable | ssl-mode=DISABLED) ;;
    ssl=* | sslmode=* | ssl-mode=*)
      if [[ $("$client" --version) = *MariaDB* ]]; then login+=(--ssl-verify-server-cert); else login+=(--ssl-mode=VERIFY_IDENTITY); fi ;;
  esac
}
db_connect() {
  db=\${MYSQL_DATABASE:-}
  login=()
  if [ -n "$url" ]; then login=(--no-defaults); read_url; fi
  login+=(--default-character-set=utf8mb4 --max-allowed-packet=1G)
  [ -n "$db" ] || fail 'No database is named. Set DATABASE_URL or MYSQL_DATABASE for this site.'
  name_spare
}
# Prints the account's privileges on a database, between commas.
privileges() {
  local line scope pattern='^GRANT (.*) ON [\`"]?([^\`"]*)[\`"]?\.\* TO '
  sql -e 'SHOW GRANTS' | while IFS= read -r line; do
    [[ $line =~ $pattern ]] || continue
    scope=\${BASH_REMATCH[2]//%/*}
    if [[ $1 = $scope ]]; then printf ', %s,' "\${BASH_REMATCH[1]}"; fi
  done
}
# mysqldump silently omits the objects that the account may not see.
require_all() {
  local held privilege
  held=$(privileges "$1")
  for privilege in SELECT INSERT CREATE DROP ALTER REFERENCES 'LOCK TABLES' {CREATE,SHOW}' VIEW' {CREATE,ALTER}' ROUTINE' TRIGGER EVENT; do
    [[ $held = *', ALL PRIVILEGES,'* || $held = *", $privilege,"* ]] ||
      fail "The account lacks $privilege on database $1. Run: GRANT ALL ON $(identifier "$1").* TO <account>"
  done
}
# Sets "broken" to the views that would stop mysqldump, for example because a migration dropped their column.
find_broken_views() {
  local views view
  broken=()
  views=$(sql -D "$db" -e 'SELECT table_name FROM information_schema.views WHERE table_schema = DATABASE()')
  while IFS= read -r view; do
    [ -n "$view" ] || continue
    sql -D "$db" -e "SHOW FIELDS FROM $(identifier "$view"); SELECT 1 FROM $(identifier "$view") LIMIT 0" &>/dev/null && continue
    broken+=("$view")
    echo "WARNING: The view $view is broken. The safety copy holds only its definition."
  done <<<"$views"
}
# Reads the rows of the query $definers.
require_definers() {
  local held account restricted definer logged
  held=$(privileges '')
  [[ $held != *', ALL PRIVILEGES,'* && $held != *', SUPER,'* ]] || return 0
  account=$(sql -e 'SELECT CURRENT_USER()')
  restricted=$(sql -e 'SELECT @@log_bin AND NOT @@log_bin_trust_function_creators')
  while IFS=$'\t' read -r definer logged; do
    [[ -z $definer || $definer = "$account" || $held =~ SET.USER|SET_ANY_DEFINER ]] ||
      fail "$account cannot restore objects whose definer is $definer. Set BACKUP_DATABASE_URL to an account that can."
    [ "$restricted$logged" != 11 ] || fail "$account cannot restore triggers and functions. Set log_bin_trust_function_creators = 1."
  done
}`;

const save = bash`
db_save() {
  local help found unsafe options=(--no-tablespaces --skip-force --hex-blob) rows=(--single-transaction)
  require_all "$db"
  if [ "$kind" = safety-copy ]; then
    found=$(sql -e 'SHOW DATABASES')
    grep -qixF -- "$db" <<<"$found" || { echo "WARNING: Database $db does not exist."; return; }
    find_broken_views
    for i in "\${!broken[@]}"; do options+=("--ignore-table=$db.\${broken[i]}"); done
    sql -D "$db" -e 'SELECT table_name, view_definition FROM information_schema.views WHERE table_schema = DATABASE()' | cat >"$1/views.txt"
  fi
  help=$("$dumper" --help)
  [[ $help != *set-gtid-purged* ]] || options+=(--set-gtid-purged=OFF)
  [[ $help != *column-statistics* ]] || options+=(--column-statistics=0)
  # Tables without transactions are consistent only under a lock, which makes writers wait.
  unsafe=$(sql -D "$db" -e "SELECT count(*) FROM information_schema.tables JOIN information_schema.engines USING (engine)
    WHERE table_schema = DATABASE() AND transactions <> 'YES'")
  [ "$unsafe" = 0 ] || rows=(--lock-tables)
  [[ $help != *dump-history* ]] || rows+=(--dump-history)
  dump() { "$dumper" "\${login[@]}" "\${options[@]}" "$@" -- "$db"; }
  dump_programs() {
    set -- --no-data --no-create-info --skip-lock-tables "$@"
    if [ "$kind" != safety-copy ]; then dump "$@"; return; fi
    # Another account's routine cannot be read, which is no reason to go without the rows.
    { dump --force "$@" || echo 'WARNING: Some routines, triggers or events could not be saved.' >&2; } | cat
  }
  dump "\${rows[@]}" --skip-routines --skip-triggers --skip-events >"$1/database.sql" &
  trap wait EXIT
  sql -e "SET sql_mode = '', sql_quote_show_create = 1; SHOW CREATE DATABASE $(identifier "$db")" |
    sed -E '1s/^[^\t]*\tCREATE DATABASE (\`[^\`]*\`)+//' >"$1/options"
  sql -D "$db" -e "$definers" | cat >"$1/definers"
  dump_programs --routines --skip-triggers --skip-events >"$1/routines.sql"
  dump_programs --skip-routines --triggers --events >"$1/triggers.sql"
  wait $!
}`;

const load = bash`
drop='SET foreign_key_checks = 0, lock_wait_timeout = 60; DROP DATABASE IF EXISTS'
db_create() { sql -e "$drop $(identifier "$2"); CREATE DATABASE $(identifier "$2") $(cat "$1/options")"; }
db_discard() { sql -e "$drop $(identifier "$spare")"; }
db_stage() {
  require_all "$db"
  require_definers <"$1/definers"
}
# Triggers, events and ALTER DATABASE can name the live database, so the test leaves them out.
db_test() {
  db_stage "$1"
  db_create "$1" "$spare"
  sed '/^ALTER DATABASE /d' "$1/routines.sql" | sql -D "$spare"
  sql -D "$spare" <"$1/database.sql" >/dev/null
  echo 'Triggers and events were not loaded; their checksum and the privileges to restore them were checked.'
}`;

const replace = bash`
db_replace() {
  local part
  db_create "$1" "$db"
  for part in routines database triggers; do
    sql -D "$db" <"$1/$part.sql" >/dev/null || fail "Database $db is only partly restored. The snapshot is intact: fix the cause and retry."
  done
}`;

const prerequisites = bash`
db_prerequisites() {
  local server found
  need "$client" "$dumper"
  server=$(sql -D "$db" -e 'SELECT VERSION()')
  case $server/$("$dumper" --version) in
    *MariaDB*/*MariaDB*) ;;
    *MariaDB*) problem "$dumper does not match the server ($server). Install the server's own client: MySQL's or MariaDB's." ;;
  esac
  require_all "$db"
  require_all "$spare"
  found=$(sql -D "$db" -e "$definers")
  if [ "$kind" = safety-copy ]; then find_broken_views; else require_definers <<<"$found"; fi
  [[ $(sql -e 'SELECT @@read_only') =~ ^(0|OFF)$ ]] || problem 'The server is read-only. Connect to the primary.'
  db_kb=$(sql -D "$db" -e 'SELECT coalesce(sum(data_length), 0) DIV 1024 FROM information_schema.tables WHERE table_schema = DATABASE()')
}`;

export const mysql: EngineScripts = {
  connect: `${mysqlClient}\n${connect}`,
  save,
  load,
  replace,
  prerequisites,
};
