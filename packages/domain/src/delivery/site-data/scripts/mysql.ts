/** MySQL cannot rename a database, so it is dropped and loaded again, after its dump and the privileges were checked. */
import { bash, compact, type EngineScripts } from './bash.ts';
import { preparedTransactions } from './hold-sessions.ts';
import { plainRows, selectRows, writeRows } from './mysql-rows.ts';
import { requireExactDump, session, unsetSession, warnOfOlderCopies } from './mysql-session.ts';
import { compareWithSource } from './mysql-source.ts';

/** Part of the drill scripts that customers have signed. */
export const mysqlClient = bash`
client=$(command -v mariadb || echo mysql)
sql() { "$client" "\${login[@]}" --batch --raw --skip-column-names --skip-force --binary-mode --comments --connect-timeout=20 "$@"; }
identifier() { local tick='\`'; printf %s "$tick\${1//$tick/$tick$tick}$tick"; }
definers="SELECT definer, 1 AS logged FROM information_schema.triggers WHERE trigger_schema = DATABASE()
  UNION SELECT definer, routine_type = 'FUNCTION' FROM information_schema.routines WHERE routine_schema = DATABASE()
  UNION SELECT definer, 0 FROM information_schema.events WHERE event_schema = DATABASE()
  UNION SELECT definer, 0 FROM information_schema.views WHERE table_schema = DATABASE()"`;

const connect = bash`
url_part() {
  case $1=$2 in
    dbname=*) db=$2 ;;
    password=*) export MYSQL_PWD=$2 ;;
    host=*) login+=("--host=$2" --protocol=tcp) ;;
    socket=* | socketPath=*) login+=("--socket=$2" --host=localhost --protocol=socket) ;;
    user=* | port=* | ssl-ca=* | ssl-cert=* | ssl-key=*) login+=("--$1=$2") ;;
    ssl=false | sslmode=disable) tls=DISABLED ;;
    ssl=* | sslmode=*) tls=VERIFY_IDENTITY ;;
    ssl-mode=*) tls=\${2^^} ;;
  esac
}
# MariaDB's client cannot verify a certificate without its name. Since 11.4 it warns unless the choice is stated.
tls_options() {
  case $(maker "$client" --version)/$tls in
    MySQL/*) login+=(\${tls:+"--ssl-mode=$tls"}) ;;
    */DISABLED) login+=(--skip-ssl-verify-server-cert --skip-ssl) ;;
    */ | */REQUIRED) login+=(\${tls:+--ssl} --skip-ssl-verify-server-cert) ;;
    *) login+=(--ssl-verify-server-cert) ;;
  esac
}
db_login() {
  db=\${MYSQL_DATABASE:-}
  login=() tls=
  if [ -n "$url" ]; then login=(--no-defaults); read_url; tls_options; fi
  login+=(--default-character-set=utf8mb4 --max-allowed-packet=1G)
  bare_login=("\${login[@]}")
  login+=("--init-command=$(session utf8mb4)")
  [ -n "$db" ] || fail 'No database is named. Set DATABASE_URL or MYSQL_DATABASE for this site.'
  name_spare
}
maker() { [[ $("$@" 2>&1) = *MariaDB* ]] && echo MariaDB || echo MySQL; }
made_by() { # maker programs
  type -aP "\${@:2}" | while read -r one; do [ "$(maker "$one" --version)" != "$1" ] || echo "$one"; done | sed -n 1p || true
}
db_connect() {
  local other
  db_login
  other=$(made_by MySQL mysql)
  if [[ $other && $client != mysql && $(maker sql -e 'SELECT VERSION()') = MySQL ]]; then client=$other; db_login; fi
  require_session
}
# Prints the account's privileges on a database, between commas.
privileges() {
  local line scope pattern='^GRANT (.*) ON [\`"]?([^\`"]*)[\`"]?\.\* TO '
  sql -e 'SHOW GRANTS' | while IFS= read -r line; do
    [[ $line =~ $pattern ]] || continue
    scope=\${BASH_REMATCH[2]//%/*}
    if [[ $1 = $scope ]]; then printf ', %s,' "\${BASH_REMATCH[1]}"; fi
  done
}`;

/** mysqldump silently omits the objects that the account may not see. */
const requireAll = bash`
require_all() {
  local held privilege
  held=$(privileges "$1")
  for privilege in SELECT INSERT CREATE DROP ALTER REFERENCES 'LOCK TABLES' {CREATE,SHOW}' VIEW' {CREATE,ALTER}' ROUTINE' TRIGGER EVENT; do
    [[ $held = *', ALL PRIVILEGES,'* || $held = *", $privilege,"* ]] ||
      fail "The account lacks $privilege on database $1. Run: GRANT ALL ON $(identifier "$1").* TO <account>"
  done
}`;

/**
 * Sets `broken` to the views that would stop mysqldump, for example because a migration dropped their column, and
 * `needed` to the query of the other objects' definers.
 */
const inspect = bash`
try_views() { sed '/^$/d; s/\`/\`\`/g; s/.*/SHOW FIELDS FROM \`&\`; SELECT 1 FROM \`&\` LIMIT 0;/' <<<"$1" | sql -D "$db" &>/dev/null; }
find_broken_views() {
  local views view
  broken=() needed=$definers
  views=$(sql -D "$db" -e 'SELECT table_name FROM information_schema.views WHERE table_schema = DATABASE()')
  [ -z "$views" ] || try_views "$views" || while IFS= read -r view; do
    try_views "$view" && continue
    broken+=("$view")
    needed+=" AND sha2(table_name, 256) <> '$(printf %s "$view" | sha256sum | cut -c1-64)'"
    echo "WARNING: The view $view is broken. The copy of $db holds only its definition."
  done <<<"$views"
}`;

const dumping = bash`
dumper=$(made_by "$(maker "$client" --version)" mariadb-dump mysqldump)
: "\${dumper:=mysqldump}"
help=$("$dumper" --help) || fail "$dumper is not installed, or not in PATH."
options=(--no-tablespaces --comments --skip-{force,lock-tables,routines,triggers,events})
[[ $help != *set-gtid-purged* ]] || options+=(--set-gtid-purged=OFF)
[[ $help != *column-statistics* ]] || options+=(--column-statistics=0)
[[ $help = *--init-command* ]] && dumper_sets=1 || dumper_sets=
dump() {
  local in=\${dump_charset:-utf8mb4}
  "$dumper" "\${bare_login[@]}" "--default-character-set=$in" \${dumper_sets:+"--init-command=$(session "$in")"} \
    "\${options[@]}" \${ignored[@]+"\${ignored[@]}"} "$@" -- "$db"
}`;

const exists = bash`
db_exists() { [[ $(sql -D "$db" -e 'DO 1' 2>&1) != *'ERROR 1049'* ]]; }`;

/** Reads the rows of the query `definers`. Altering an event that does not exist tests the right to name a definer. */
const requireDefiners = bash`
require_definers() {
  local held account restricted definer logged
  held=$(privileges '')
  [[ $held != *', ALL PRIVILEGES,'* ]] || return 0
  account=$(sql -e 'SELECT CURRENT_USER()')
  restricted=$(sql -e 'SELECT @@log_bin AND NOT @@log_bin_trust_function_creators')
  while IFS=$'\t' read -r definer logged; do
    [[ -z $definer || $(sql -e "ALTER DEFINER = $(identifier "\${definer%@*}")@$(identifier "\${definer##*@}")
      EVENT $(identifier "$db").perennial_no_such_event DISABLE" 2>&1 </dev/null) != *SYSTEM_USER* ]] ||
      fail "$account cannot restore objects whose definer is $definer. Run: GRANT SYSTEM_USER ON *.* TO <account>"
    [[ $held != *', SUPER,'* ]] || continue
    [[ -z $definer || $definer = "$account" || $held =~ SET.USER|SET_ANY_DEFINER ]] ||
      fail "$account cannot restore objects whose definer is $definer. Set BACKUP_DATABASE_URL to an account that can."
    [ "$restricted$logged" != 11 ] || fail "$account cannot restore triggers and functions. Set log_bin_trust_function_creators = 1."
  done
}`;

/**
 * One session reads the rows of all databases. Tables without transactions are consistent only under a lock, which
 * makes writers wait, even while it is only requested. It is tried first, because mysqldump cannot limit its wait.
 * Another account's routine cannot be read, which is no reason to go without a safety copy.
 * Strict mode refuses a wide table that was created without it; MySQL 8 lets only some accounts turn it off.
 * To save time, programs are dumped in the background, and mysqldump's rows are hashed into `.sum` as they are written.
 */
const save = bash`
dump_programs() {
  if [ "$kind" != safety-copy ]; then dump -dt "$@"; return; fi
  { dump -dt --force "$@" || echo 'WARNING: Some routines, triggers or events could not be saved.' >&2; } | cat
}
await_programs() { [ -z "$programs" ] || wait "$programs"; }
save_schema() {
  local i
  ignored=()
  require_all "$db"
  is_gone && return
  mkdir -p "$1"
  find_broken_views
  for i in "\${!broken[@]}"; do
    ignored+=("--ignore-table=$db.\${broken[i]}")
    { sql -e "SET sql_mode = ''; SHOW CREATE VIEW $(identifier "$db").$(identifier "\${broken[i]}")" || echo "\${broken[i]}"; } | cat >>"$1/views.txt"
  done
  await_programs
  { dump_programs --routines >"$1/routines.sql"; dump_programs --triggers --events >"$1/triggers.sql"; } &
  programs=$!
  { echo "$lenient"; dump -d; } >"$1/database.sql"
  select_rows >"$1/queries"
  { echo "USE $(identifier "$db"); SELECT '#file \${1#"$work"}/database.sql';"; cat "$1/queries"; } >>"$work/.queries"
  tables+=$(sql -D "$db" -e 'SELECT transactions, table_schema, table_name FROM information_schema.tables
    JOIN information_schema.engines USING (engine) WHERE table_schema = DATABASE()')$'\n'
  sql -e "SET sql_mode = '', sql_quote_show_create = 1; SHOW CREATE DATABASE $(identifier "$db")" |
    sed -E '1s/^[^\t]*\tCREATE DATABASE (\`[^\`]*\`)+//' >"$1/options"
  sql -D "$db" -e "$needed" | cat >"$1/definers"
}
db_save() {
  local size mode=--single-transaction tables=$'\n' begin='START TRANSACTION WITH CONSISTENT SNAPSHOT'
  local programs= lenient='SET innodb_strict_mode = 0;'
  sql -e "$lenient" 2>/dev/null || lenient=
  : >"$1/.queries"
  session utf8mb4 >"$1/session"
  each_database save_schema "$1"
  if [[ $tables = *$'\nNO'* ]]; then
    mode=--lock-tables begin="SET lock_wait_timeout = 20; LOCK TABLES $(sed -nE 's/\`/\`\`/g; s/.*\t(.*)\t(.*)/\`\1\`.\`\2\` READ/p' <<<"$tables" | paste -sd,)"
    sql <<<"$begin" || fail 'The tables could not be locked for the dump. End long write transactions, also prepared ones, and retry.'
  fi
  if [[ \${#databases[@]} = 1 && -e $1/queries ]] && is_plain; then
    rm "$1/queries"
    size=$(($(wc -c <"$1/database.sql") + 9999))
    ({ cat "$1/database.sql"; plain_rows "$mode" | tee -a "$1/database.sql"; } | checksum >"$1/.sum") &
    while kill -0 $! && (($(wc -c <"$1/database.sql") < size)); do sleep 0.05; done 2>/dev/null
    touch "$1/.begun"
    wait $!
  else
    { echo "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ; $begin;"; cat "$1/.queries"; } | write_rows "$1"
  fi
  await_programs
}`;

/** Each prints a part of a database's backup. A view may read another database, so all tables are loaded before any view. */
export const dumpParts = bash`
views='/^-- Final view structure/,/^\/\*!40103 SET TIME_ZONE=@OLD/'
tables_of() { sed "\${views}d" "$1/database.sql"; }
views_of() { echo "SET sql_mode = '', @OLD_TIME_ZONE = @@time_zone;"; sed -n "\${views}p; /^-- Dump completed/q" "$1/database.sql"; }`;

const load = bash`
drop='SET foreign_key_checks = 0, lock_wait_timeout = 60; DROP DATABASE IF EXISTS'
db_create() { sql -e "$drop $(identifier "$2"); CREATE DATABASE $(identifier "$2") $(cat "$1/options")"; }
db_discard() { sql -e "$drop $(identifier "$spare")"; }
db_stage() {
  require_all "$db"
  require_definers <"$1/definers"
}`;

/** Triggers, events and ALTER DATABASE can name the live database, so the test leaves them out. */
const test = bash`
rows_in() {
  sed -nE '/^-- Dump completed/,$ { s/^-- (Rows of|Dumping data for table) /T/p; s/^INSERT INTO (\`[^\`]*\`)+ VALUES //
    /^,?\(/ { s/^,?\(/R/; s/\)[,;]?$//; s/\),\(/\nR/g; p } }' "$1" | digest
}
dump_again() {
  local db=$1
  echo '-- Dump completed' >"$work/rows"
  if [ -e "$queries" ]; then
    { echo "USE $(identifier "$db"); SELECT '#file /rows';"; if [ "$db" = "$spare" ]; then cat "$queries"; else select_rows; fi; } | write_rows "$work"
  else plain_rows >>"$work/rows"; fi
  rows_in "$work/rows"
}
db_test() {
  local as_own= queries=$1/queries
  # A safety copy is for getting rows back, so the test may load other accounts' objects as its own.
  if [ "$kind" = safety-copy ]; then as_own='s/^(CREATE|\/\*!50013) DEFINER=[^ ]+/\1/'; else db_stage "$1"; fi
  db_create "$1" "$spare"
  sed -E "/^ALTER DATABASE /d; $as_own" "$1/routines.sql" | sql -D "$spare"
  sed -E "$as_own" "$1/database.sql" | sql -D "$spare" >/dev/null
  rows_in "$1/database.sql" >"$work/saved"
  dump_again "$spare" >"$work/restored"
  require_equal
  require_source
  echo 'Triggers and events were not loaded; their checksum was verified.'
}`;

const replace = bash`
counters() { # prints a table or sequence, and its next value
  local own='FROM information_schema.tables WHERE table_schema = DATABASE()'
  sql -D "$db" -e "/*!80003 SET information_schema_stats_expiry = 0 */;
    SELECT 'table', table_name, lpad(auto_increment, 20, 0) $own AND auto_increment > 0"
  sql -D "$db" -e "SELECT table_name $own AND table_type = 'SEQUENCE'" | while IFS= read -r name; do
    printf 'sequence\t%s\t' "$name"
    sql -D "$db" -e "SELECT next_not_cached_value FROM $(identifier "$name")"
  done
}
# The file outlasts an interrupted restore, which has already dropped the tables.
note_counters() { if db_exists; then counters; fi >>"$home/counters-\${1##*/}"; sync "$home"/counters-*; }
raise_counters() {
  counters | awk -F '\t' '{ gsub(/\`/, "\`\`") } !noted { now[$1, $2] = $3; next } !(($1, $2) in now) { next }
    $1 == "sequence" { print "DO SETVAL(\`" $2 "\`, " $3 ", 0);"; next }
    $3 "" > now[$1, $2] { now[$1, $2] = $3; print "ALTER TABLE \`" $2 "\` AUTO_INCREMENT = " $3 ";" }
  ' - noted=1 "$home/counters-\${1##*/}" | feed
}
feed() { sql -D "$db" >/dev/null || fail "Database $db is only partly restored. The snapshot is intact: fix the cause and retry."; }
# The server creates only views that work, so a broken one is created over temporary stand-ins for its tables.
create_broken_views() {
  local view create charset collation columns tables table name='\`([^\`]|\`\`)+\`'
  while IFS=$'\t' read -r view create charset collation; do
    columns=$(grep -oE "$name" <<<"$create" | sort -uf | sed 's/$/ char(1)/' | paste -sd,) || true
    tables=$(grep -oE "$name(\.$name)*" <<<"\${create#* VIEW * AS }" | grep -oE "^$name\.$name" | grep -F "$(identifier "$db")." | sort -u) || true
    {
      while IFS= read -r table; do echo "\${table:+CREATE TABLE $table ($columns);}"; done <<<"$tables"
      [[ $charset != utf8* ]] || echo "SET character_set_client = $charset, collation_connection = $collation;"
      echo "SET sql_mode = ''; \${create:-unreadable}"
    } | sql -D "$db" || echo "WARNING: The view $view of $db was already broken, and could not be created again. See $1/views.txt."
    sql -D "$db" -e "SHOW FULL TABLES WHERE table_type <> 'VIEW'" | sed -E 's/\`/\`\`/g; s/(.*)\t.*/DROP TABLE \`\1\`;/' | feed
  done <"$1/views.txt"
}
replace_tables() {
  db_create "$1" "$db" || fail "Database $db may be partly dropped. The snapshot is intact: fix the cause and retry."
  feed <"$1/routines.sql"
  [ ! -e "$1/views.txt" ] || create_broken_views "$1"
  tables_of "$1" | feed
  [ -z "$keeps_counters" ] || raise_counters "$1"
}
replace_views() { views_of "$1" | feed; }
replace_triggers() { feed <"$1/triggers.sql"; }
db_replace() {
  local part
  [ -z "$keeps_counters" ] || each_database note_counters "$1"
  for part in tables views triggers; do each_database "replace_$part" "$1"; done
  rm -f "$home"/counters-*
}`;

const prerequisites = bash`
# Without verification, MariaDB's client falls back to plain text.
require_tls() {
  [[ $tls != REQUIRED || $(sql -e "SHOW STATUS LIKE 'Ssl_cipher'" 2>/dev/null) != Ssl_cipher$'\t' ]] ||
    fail 'The URL has ssl-mode=REQUIRED, but the server offers no TLS.'
}
# A transaction that stays prepared for two seconds has lost its coordinator.
require_no_prepared() {
  local found
  found=$(prepared)
  [ -n "$found" ] || return 0
  sleep 2
  found=$(prepared | { grep -xF -- "$found" || true; } | paste -sd,)
  [ -z "$found" ] || problem "These prepared XA transactions would block a restore: $found. Have their owner commit or roll them back."
}
db_prerequisites() {
  local server found
  need "$client" "$dumper"
  require_tls
  is_gone && return
  server=$(sql -D "$db" -e 'SELECT VERSION()')
  case $server/$("$dumper" --version) in
    *MariaDB*/*MariaDB*) ;;
    *MariaDB*) problem "$dumper does not match the server ($server). Install the server's own client: MySQL's or MariaDB's." ;;
  esac
  [[ ! $server =~ ^(5\.[0-6]|10\.[0-2])\. ]] || fail "Built-in backups need MySQL 5.7 or MariaDB 10.3, or newer; the server is $server."
  require_all "$db"
  require_all "$spare"
  require_exact_dump
  [ "$db" != "\${databases[0]}" ] || [ "$kind" = safety-copy ] || warn_of_older_copies
  find_broken_views
  found=$(sql -D "$db" -e "$needed")
  [ "$kind" = safety-copy ] || require_definers <<<"$found"
  [ "$db" != "\${databases[0]}" ] || [ "$kind" = safety-copy ] || require_no_prepared
  [[ $(sql -e 'SELECT @@read_only') =~ ^(0|OFF)$ ]] || problem 'The server is read-only. Connect to the primary.'
  db_kb+=$(sql -D "$db" -e 'SELECT coalesce(sum(data_length), 0) DIV 1024 FROM information_schema.tables WHERE table_schema = DATABASE()')
}`;

export const mysql: EngineScripts = {
  connect: compact([mysqlClient, session, connect].join('\n')),
  save: compact(
    [requireAll, exists, inspect, dumping, unsetSession, selectRows, writeRows, plainRows, save].join('\n'),
  ),
  load: [requireAll, requireDefiners, load].join('\n'),
  test: [dumping, selectRows, writeRows, plainRows, compareWithSource, test].join('\n'),
  replace: [exists, dumpParts, replace].join('\n'),
  prerequisites: [
    requireAll,
    requireDefiners,
    exists,
    inspect,
    dumping,
    unsetSession,
    requireExactDump,
    warnOfOlderCopies,
    preparedTransactions,
    prerequisites,
  ].join('\n'),
};
