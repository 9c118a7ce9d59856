/** The bash scripts of drills that load a dump into a new server. The customer signs them, so a change needs new signatures. */
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { bash } from '@perennial/domain/delivery/site-data/scripts/bash';
import { checksum, eachDatabase, verify } from '@perennial/domain/delivery/site-data/scripts/common';
import { savedDatabases, scratchBase } from '@perennial/domain/delivery/site-data/scripts/scratch';
import { scratchMysql } from '@perennial/domain/delivery/site-data/scripts/scratch-mysql';
import { scratchPostgresql } from '@perennial/domain/delivery/site-data/scripts/scratch-postgresql';
import type { DumpPlan } from '../records.ts';
import type { DrillPhase } from '../rules.ts';
import { compareBody } from './compare-shell.ts';
import { findFolder, lock, verdicts, watchdog } from './shell.ts';

export const start = bash`
set -o pipefail
fail() { echo "$*" >&2; exit 1; }
db=$(cat "$dir/database" 2>/dev/null)`;

/** `dumped_at FILE` prints the time that a dump states, if it states one. */
const postgresql = {
  ...scratchPostgresql,
  inspect: bash`
dumped_at() { pg_restore -l "$1" 2>/dev/null | sed -n 's/^; Archive created at \(.\{19\}\).*/\1/p'; }
database_in() { :; }`,
  scriptEnv: bash`export PGDATABASE=$db DATABASE_URL="postgresql:///$db?host=$PGHOST&user=$PGUSER"`,
  tables: 'SELECT count(*) FROM pg_stat_user_tables',
  reader: bash`
add_reader() {
  admin <<'SQL'
SET default_transaction_read_only = off;
CREATE ROLE perennial_drill LOGIN BYPASSRLS;
SELECT format('GRANT CONNECT ON DATABASE %I TO perennial_drill', current_database()) \gexec
SELECT format('GRANT %s %I TO perennial_drill', rights, nspname) FROM pg_namespace,
  unnest(ARRAY['USAGE ON SCHEMA', 'SELECT ON ALL TABLES IN SCHEMA', 'SELECT ON ALL SEQUENCES IN SCHEMA']) rights
  WHERE nspname !~ '^(pg_|information_schema$)' \gexec
SQL
}`,
  query: bash`
read_only() { PGOPTIONS='-c default_transaction_read_only=on' PGCLIENTENCODING=UTF8 psql -XAtqw -d "$(conninfo "$db")" -U perennial_drill -c "$1"; }`,
};

const mysql: typeof postgresql = {
  ...scratchMysql,
  inspect: bash`
dumped_at() { unpack "$1" | tail -n 2 | sed -n 's/^-- Dump completed on //p'; }
database_in() { unpack "$1" | head -n 50 | sed -n 's/^-- Host: .* Database: \(..*\)/\1/p; s/^USE .\(.*\).;$/\1/p' | head -n 1; }`,
  scriptEnv: bash`
printf '[client]\nhost=localhost\nprotocol=socket\nsocket=%s\nuser=root\npassword=""\n[mysql]\ndatabase=%s\n' "$dir/db/socket" "$db" >.my.cnf
export MYSQL_DATABASE=$db MYSQL_UNIX_PORT=$dir/db/socket`,
  tables: 'SELECT count(*) FROM information_schema.tables WHERE table_schema = DATABASE()',
  reader: bash`
add_reader() { sql -e "CREATE USER perennial_drill@localhost; GRANT SELECT, EXECUTE ON *.* TO perennial_drill@localhost"; }`,
  query: bash`read_only() { admin --user=perennial_drill -e "SET SESSION TRANSACTION READ ONLY; $1"; }`,
};

const engines: Record<DatabaseEngine, typeof postgresql> = { postgresql, mysql };

const guard = bash`
for program in flock setsid timeout tar $programs; do
  command -v "$program" >/dev/null || cannot "$program is not installed. Set binaries if it is in another folder."
done`;

export const declare = bash`
[ -s declared ] || date +%s%3N >declared || cannot "$SCRATCH is full."
echo "declared=$(cat declared)"
# Sets "found" to the newest match of a pattern.
newest() {
  local IFS= match parent pattern=$1
  [[ $pattern = /* ]] || pattern=$SITE_FOLDER/$pattern
  parent=$(dirname "\${pattern%%[*?[]*}x")
  until [ -e "$parent" ]; do parent=$(dirname "$parent"); done
  [ -r "$parent" ] && [ -x "$parent" ] || cannot "$(id -un) cannot read $parent."
  found=
  for match in $pattern; do [ ! "$match" -nt "$found" ] || found=$match; done
  [ -n "$found" ] || failed "No backup matches $pattern."
  [ -r "$found" ] || cannot "$(id -un) cannot read $found."
  [ ! -w "$found" ] && [ ! -w "\${found%/*}" ] || repository=writable
}
repository=read-only`;

export const findArchives = bash`
: >archives
while IFS= read -r pattern; do
  [ -n "$pattern" ] || continue
  newest "$pattern"
  echo "$found" >>archives
  date -r "$found" +%s%3N >>files-taken
done <<<"$ATTACHMENTS"`;

const fromFiles = {
  prepare: bash`
newest "$FILES"
backup=$found
# The earliest of these times is the recovery point. Copying an old dump renews only the file's time.
date -r "$backup" +%s%3N >taken
stated=$(dumped_at "$backup")
[ -z "$stated" ] || date -d "$stated" +%s%3N >>taken
${findArchives}
db=\${DATABASE:-$(database_in "$backup")}`,
  restore: 'load_dump "$backup"',
};

const fromBuiltIn = {
  prepare: bash`
newest "\${FILES:-\${BACKUP_FOLDER:-perennial-backups}/$SITE}/*/*/started"
backup=\${found%/started}
cp "$found" taken
db=$(sed -n 's/^database=//p' "$backup/contents")
grep -o '^files-[0-9]*\.tar' "$backup/contents" | while read -r name; do echo "$backup/$name"; done >archives`,
  restore: [checksum, verify, 'verify "$backup"', 'load_backup "$backup"'].join('\n'),
};

const fromWholeBuiltIn = {
  prepare: `${fromBuiltIn.prepare}\nfind "$backup" -name '*.tar' >archives`,
  restore: [
    checksum,
    verify,
    eachDatabase,
    'verify "$backup"',
    savedDatabases,
    'load_databases "$backup"',
    'each_database isolate',
  ].join('\n'),
};

const fromScript = (scriptEnv: string) => ({
  prepare: 'backup=script repository=unknown db=$DATABASE\n: >archives',
  restore: [
    'create_database UTF8',
    scriptEnv,
    bash`
HOME=$dir RESTORE_FOLDER=$dir/files bash -eo pipefail -c "$SCRIPT" 9>&- >script.log
stated=$(sed -n 's/^taken=//p' script.log | tail -n 1)
[ -z "$stated" ] || date -d "$stated" +%s%3N >taken`,
  ].join('\n'),
});

const prepared = bash`
echo "$backup" >backup && echo "\${db:-erp}" >database || cannot "$SCRATCH is full."
echo "backup=$backup"
echo "repository=$repository"
passed`;

const restore = bash`
if [ ! -e restored ]; then
  # An earlier attempt may have left a server with half of the data.
  (cd / && eval "$REMOVE" && for dir in "$dir/db" "$dir/files"; do remove || exit; done) || cannot 'An earlier attempt could not be removed.'
  (set -e; server_start) >restore.log 2>&1
  [ $? = 0 ] || cannot "$(tail -n 8 restore.log)"
  (
    set -e
    backup=$(cat backup)
    mkdir files
    load
    while IFS= read -r archive; do tar -xf "$archive" -C "$(mktemp -d files/XXXXXX)" --no-same-owner; done <archives
    [ "$(echo "$tables" | admin)" -gt 0 ] || fail "The restored database $db has no tables."
  ) >restore.log 2>&1
  code=$?
  if [ $code != 0 ]; then
    ! grep -qE 'No space left|Wrote only|is full' restore.log server.log && (($(df -k --output=avail . | tail -n 1) > 1024)) ||
      cannot "$SCRATCH has no room for the copy."
    [ $code != 137 ] && [ $code != 143 ] && is_up || cannot 'The restore was interrupted.'
    failed "$(tail -n 8 restore.log)"
  fi
  isolate && add_reader || cannot 'The copy could not be isolated.'
  touch restored
fi
echo "files=$(find files -type f -printf . | wc -c)"
passed`;

const query = bash`
value=$(read_only "$QUERY" 2>error) || { is_up || cannot 'The scratch server has stopped.'; failed "$(tail -n 5 error)"; }`;

const backupTime = bash`
value=$(sort -n taken 2>/dev/null | head -n 1)
[ -n "$value" ] || cannot 'The time of the backup is unknown. Set heartbeat, or have the script print taken=TIME.'`;

const recoveryPoint = bash`
[[ $value =~ ^[0-9]+$ ]] || failed 'The copy has no heartbeat.'
# Attachments that are older than the database set the recovery point.
echo "heartbeat=$({ echo "$value"; cat files-taken 2>/dev/null; } | sort -n | head -n 1)"
passed`;

export const dumpBody = (plan: DumpPlan, phase: DrillPhase): string[] => {
  const engine = engines[plan.engine];
  const sources = {
    'pg_dump': fromFiles,
    'mysqldump': fromFiles,
    'built-in': plan.compares ? fromWholeBuiltIn : fromBuiltIn,
    'script': fromScript(engine.scriptEnv),
  };
  const source = sources[plan.restore.kind];
  const common = [verdicts, findFolder, start, scratchBase, engine.client];
  const reading = [...common, lock, engine.query];
  switch (phase) {
    case 'prepare':
      return [...common, guard, watchdog, lock, engine.inspect, declare, source.prepare, prepared];
    case 'restore':
    case 'recover':
    case 'attachments':
      return [
        ...common,
        lock,
        engine.server,
        source === fromWholeBuiltIn ? engine.loadAll : engine.load,
        engine.reader,
        `tables='${engine.tables}'`,
        `load() {\n${source.restore}\n}`,
        restore,
      ];
    case 'heartbeat':
      return [...reading, plan.heartbeat ? query : backupTime, recoveryPoint];
    case 'check':
      return [...reading, query, `[[ $value = [t1] ]] || failed 'The query did not return true.'`, 'passed'];
    case 'compare':
      return [verdicts, findFolder, start, lock, ...compareBody(plan.engine, [scratchBase, engine.client])];
    case 'clean-up':
      return [
        verdicts,
        findFolder,
        'eval "$REMOVE"',
        'remove || cannot "$dir could not be removed."',
        'passed',
      ];
  }
};
