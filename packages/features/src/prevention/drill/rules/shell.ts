/** The parts of a drill's shell scripts. The customer reads and signs them, so a change here needs new signatures. */
import { bash } from '@perennial/domain/delivery/site-data/scripts/bash';

export const verdicts = `exec 2>&1
umask 077
export LC_ALL=C
passed() { echo result=passed; exit 0; }
failed() { printf '%s\\nresult=failed\\n' "$*"; exit 1; }
cannot() { printf '%s\\nresult=inconclusive\\n' "$*"; exit 2; }`;

export const findFolder = `case $DRILL in DR-*[!0-9]* | DR-) cannot 'Bad drill number.' ;; DR-*) ;; *) cannot 'Bad drill number.' ;; esac
cd "$SCRATCH" || cannot "The scratch folder $SCRATCH does not exist."
dir=$(pwd -P)/perennial-$DRILL
cd /`;

export const lock = `cd "$dir" 2>/dev/null || cannot 'The scratch copy is gone: the drill was interrupted for too long.'
# An earlier attempt at a step may still be running.
exec 9>>lock && flock 9 && touch lease || cannot 'The scratch folder cannot be written.'`;

export const watchdog = `mkdir -p "$dir" && touch "$dir/lease" || cannot "$(id -un) cannot write to $SCRATCH."
# The watchdog removes the copy when no step has run for IDLE seconds, or after LIMIT seconds. It needs nobody else.
dir=$dir env -u PERENNIAL_MARK setsid sh -c "$REMOVE"'
  end=$(($(date +%s) + LIMIT))
  while [ -d "$dir" ]; do
    flock -n "$dir/lock" true || touch "$dir/lease"
    now=$(date +%s)
    if [ $now -ge $end ] || [ $((now - $(stat -c %Y "$dir/lease" || echo 0))) -gt $IDLE ]; then remove; fi
    sleep 1
  done' </dev/null >/dev/null 2>&1 &`;

const common = `${verdicts}
# Only the repository's credentials are taken from the environment.
unset $(env | sed -n '/^PGBACKREST_REPO/d; s/^\\(PG[A-Z0-9_]*\\)=.*/\\1/p')
[ "$(id -u)" != 0 ] || cannot 'A drill does not run as root. Set runAs.'
${findFolder}`;

/** Defines `remove`, which stops every process of the drill and deletes its folder. */
export const remove = `# Every process of the drill works in its folder.
inside() { find /proc -mindepth 2 -maxdepth 2 -name cwd \\( -lname "$dir" -o -lname "$dir/*" \\) 2>/dev/null | cut -d/ -f3; }
remove() {
  for signal in QUIT QUIT QUIT QUIT QUIT KILL KILL KILL KILL KILL; do
    pids=$(inside)
    [ -n "$pids" ] || break
    kill -s $signal $pids 2>/dev/null
    sleep 0.3
  done
  [ -z "$(inside)" ] || return 1
  # The watchdog may make a file in it meanwhile.
  for attempt in 1 2 3 4 5; do rm -rf "$dir" 2>/dev/null && return; sleep 0.3; done
  rm -rf "$dir"
}`;

const enter = `${lock}
backrest() { pgbackrest --config="$dir/pgbackrest.conf" --stanza="$STANZA" --repo="$REPO" "$@"; }
sql() { "$BIN/psql" -XAtqw -h "$dir" -p 5432 -d "$DATABASE" -U "$1" -c "$2"; }`;

/** `option` defines the function that prints an option's values; `copy` prints the options that a drill may use. */
type ConfigReader = { option: string; copy: string };

const mainFile: ConfigReader = {
  option: `option() { sed -n "s/^[[:space:]]*$1[[:space:]]*=[[:space:]]*//p" "$CONFIG" | tr -d '\\r'; }`,
  copy: `grep -E '^[[:space:]]*(\\[|repo[0-9]*-)' "$CONFIG"`,
};

const includedFiles: ConfigReader = {
  option: bash`
config() { for file in "$CONFIG" \${INCLUDE:+"$INCLUDE"/*.conf}; do [ ! -r "$file" ] || { cat "$file"; echo; }; done | tr -d '\r'; }
for file in \${INCLUDE:+"$INCLUDE" "$INCLUDE"/*.conf}; do
  [ ! -e "$file" ] || [ -r "$file" ] || echo "$(id -un) cannot read $file, so its options are not used."
done
option() { config | sed -n "s/^[[:space:]]*$1[[:space:]]*=[[:space:]]*//p"; }`,
  copy: bash`config | grep -E '^[[:space:]]*(\[|repo[0-9]*-|process-max)'`,
};

const guard = (
  config: ConfigReader,
): string => `for program in pgbackrest flock setsid timeout "$BIN/postgres" "$BIN/psql"; do
  command -v "$program" >/dev/null || cannot "$program is not installed."
done
[ -r "$CONFIG" ] || cannot "$(id -un) cannot read $CONFIG."
${config.option}
repo() { printenv "PGBACKREST_REPO\${REPO}_$2" || option "repo$REPO-$1"; }
for live in $(option 'pg[0-9]*-path'); do
  [ ! -w "$live" ] || cannot "$(id -un) can write to production's $live. Set runAs to a user who cannot."
done
case $(repo host HOST)$(repo type TYPE) in
  '' | posix | cifs)
    paths=$(repo path PATH)
    for path in \${paths:-/var/lib/pgbackrest}; do
      [ -r "$path" ] || cannot "$(id -un) cannot read the repository $path."
      [ -z "$(find -L "$path" -writable -print -quit)" ] ||
        cannot "$(id -un) can write to the repository $path. A drill needs read-only access."
    done
    echo repository=read-only ;;
  *) echo repository=remote ;;
esac
${watchdog}`;

const prepare = (config: ConfigReader): string => `if [ ! -e prepared ]; then
  # Any other option could point at production: its data, links, tablespaces, spool and locks.
  { printf '[global]\\nlog-level-file=off\\nlock-path=%s/locks\\n' "$dir"
    printf '[global:restore]\\nspool-path=%s/spool\\n[global:archive-get]\\nspool-path=%s/spool\\n' "$dir" "$dir"
    ${config.copy}; } >pgbackrest.conf
  date +%s%3N >declared
  backrest info >info || cannot "$(tail -n 5 info)"
  # The failure is assumed to happen now, so WAL that is archived later must not be used.
  sed -n 's/.*wal archive min\\/max.*\\/\\([0-9A-F]\\{24\\}\\)$/\\1/p' info | tail -n 1 >last-wal
  sed -n 's/^ *\\(full\\|diff\\|incr\\) backup: //p' info | tail -n 1 >backup
  [ -s backup ] && [ -s last-wal ] || failed "The repository has no usable backup. $(head -n 6 info)"
  touch prepared
fi
echo "declared=$(cat declared)"
echo "backup=$(cat backup)"
echo "wal=$(cat last-wal)"
passed`;

const restore = `if [ ! -e restored ]; then
  rm -rf data tablespaces
  backrest --pg1-path="$dir/data" --tablespace-map-all="$dir/tablespaces" --set="$(cat backup)" \\
    --archive-mode=off restore >restore.log 2>&1
  code=$?
  # 63 is pgBackRest's code for a signal.
  [ $code -ne 63 ] && [ $code -le 128 ] || cannot 'The restore was interrupted.'
  ! grep -q 'No space left' restore.log || cannot "$SCRATCH has no room for the database."
  [ $code -eq 0 ] || failed "$(tail -n 8 restore.log)"
  touch restored
fi
passed`;

const recover = `if [ ! -e started ]; then
  version=$(cat data/PG_VERSION)
  "$BIN/postgres" -V | grep -q "(PostgreSQL) $version[^0-9]" || cannot "$BIN is not PostgreSQL $version."
  cat >get-wal <<END
case \\$1 in *.history) ;; *) expr "x\\$1" '>' "x$(cat last-wal)" >/dev/null && exit 1 ;; esac
pgbackrest --config=$dir/pgbackrest.conf --stanza=$STANZA --repo=$REPO --pg1-path=$dir/data archive-get "\\$1" "\\$2"
case \\$? in 0) echo "\\$1" >>$dir/fetched ;; 1) exit 1 ;; *) exit 255 ;; esac
END
  # None of production's configuration is used. Without background workers, no subscription or scheduler runs.
  # As a replica, the copy fires no event trigger either.
  rm -f data/postgresql.auto.conf data/standby.signal
  echo 'local all all trust' >hba.conf
  : >ident.conf
  cat >postgresql.conf <<END
data_directory = '$dir/data'
hba_file = '$dir/hba.conf'
ident_file = '$dir/ident.conf'
listen_addresses = ''
port = 5432
unix_socket_directories = '$dir'
unix_socket_permissions = 0700
archive_mode = off
max_wal_senders = 0
max_worker_processes = 0
max_logical_replication_workers = 0
autovacuum = off
hot_standby = off
session_replication_role = replica
shared_preload_libraries = '$LIBRARIES'
max_prepared_transactions = $("$BIN/pg_controldata" data | sed -n 's/^max_prepared_xacts setting: *//p')
timezone = '$ZONE'
restore_command = 'sh $dir/get-wal %f %p'
END
  # The timeout still ends the server if the watchdog is killed.
  setsid timeout -s QUIT "$LIMIT" "$BIN/postgres" -D "$dir/data" -c config_file="$dir/postgresql.conf" \\
    </dev/null >server.log 2>&1 9>&- &
  echo $! >started
fi
until "$BIN/pg_isready" -q -h "$dir" -p 5432 -U "$SUPERUSER"; do
  grep -qs '^State:.[^Z]' "/proc/$(cat started)/status" || failed "$(grep -v 'the database system is\\|Hot standby' server.log | tail -n 8)"
  sleep 0.2
done
grep -qx "$(cat last-wal)" fetched || failed "The WAL archive has a gap: recovery ended before $(cat last-wal)."
state=$(sql "$SUPERUSER" "SELECT current_setting('archive_mode') || current_setting('listen_addresses') ||
  current_setting('max_worker_processes') || pg_is_in_recovery()" 2>&1) || failed "$state"
[ "$state" = off0false ] || cannot "The copy is not isolated: $state"
# A read-only transaction does not stop a link to another server, so the copy loses its links. Checks may only read.
"$BIN/psql" -XAtqw -v ON_ERROR_STOP=1 -h "$dir" -p 5432 -d "$DATABASE" -U "$SUPERUSER" >error 2>&1 <<'SQL' ||
SET default_transaction_read_only = off;
DROP EXTENSION IF EXISTS dblink CASCADE;
SELECT format('DROP SERVER %I CASCADE', srvname) FROM pg_foreign_server \\gexec
SELECT 'CREATE ROLE perennial_drill' WHERE to_regrole('perennial_drill') IS NULL \\gexec
ALTER ROLE perennial_drill LOGIN NOSUPERUSER BYPASSRLS;
GRANT pg_read_all_stats TO perennial_drill;
SELECT format('GRANT CONNECT ON DATABASE %I TO perennial_drill', current_database()) \\gexec
SELECT format('GRANT %s %I TO perennial_drill', rights, nspname) FROM pg_namespace,
  unnest(ARRAY['USAGE ON SCHEMA', 'SELECT ON ALL TABLES IN SCHEMA', 'SELECT ON ALL SEQUENCES IN SCHEMA']) rights
  WHERE nspname !~ '^(pg_|information_schema$)' \\gexec
SQL
  cannot "The copy could not be isolated: $(tail -n 3 error)"
passed`;

const query = `read_only() {
  PGOPTIONS='-c default_transaction_read_only=on' PGCLIENTENCODING=UTF8 sql perennial_drill "$1" 2>error && return
  "$BIN/pg_isready" -q -h "$dir" -p 5432 && return 1
  return 2
}
value=$(read_only "$QUERY")
case $? in 0) ;; 1) failed "$(head -n 5 error)" ;; *) cannot 'The scratch server has stopped.' ;; esac`;

export const prepareWithIncludes = [common, guard(includedFiles), enter, prepare(includedFiles)];

export const bodies = {
  prepare: [common, guard(mainFile), enter, prepare(mainFile)],
  restore: [common, enter, restore],
  recover: [common, enter, recover],
  heartbeat: [
    common,
    enter,
    query,
    `[ -n "$value" ] || failed 'The copy has no heartbeat.'`,
    'echo "heartbeat=$value"',
    'passed',
  ],
  check: [common, enter, query, `[ "$value" = t ] || failed 'The query did not return true.'`, 'passed'],
  'clean-up': [common, 'eval "$REMOVE"', 'remove || cannot "$dir could not be removed."', 'passed'],
};
