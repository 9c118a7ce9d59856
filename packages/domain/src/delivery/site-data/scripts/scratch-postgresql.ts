import { bash } from './bash.ts';
import { loadArchive, psql } from './postgresql.ts';
import type { ScratchScripts } from './scratch.ts';

const client = bash`
[ -n "\${BIN:-}" ] || command -v initdb >/dev/null ||
  BIN=$({ ls -d /usr/lib/postgresql/*/bin/initdb /usr/pgsql-*/bin/initdb 2>/dev/null || true; } | sort -V | sed -n '$s|/initdb||p')
export PATH=\${BIN:+$BIN:}$PATH PGHOST=$dir/db PGPORT=\${port:-5432} PGUSER=perennial_admin
programs='initdb postgres psql pg_restore pg_isready'
admin() { sql "$db" "$@"; }
is_up() { pg_isready -q -d postgres; }`;

const server = bash`
server_start() {
  local locale=C
  [[ $(locale -a) != *C.[Uu][Tt][Ff]* ]] || locale=C.UTF-8
  make_server_folder
  (cd "$dir/db" && $as_server initdb -D data -U "$PGUSER" -E UTF8 --locale=$locale --no-sync \
    --auth-local=trust --auth-host=scram-sha-256 >/dev/null)
  # Without background workers, no subscription or scheduler runs.
  launch postgres -D "$dir/db/data" -k "$PGHOST" -p "$PGPORT" -h "\${port:+127.0.0.1}" -c max_worker_processes=0 \
    -c max_logical_replication_workers=0 -c max_wal_senders=0 -c max_locks_per_transaction=1024 \
    -c shared_preload_libraries="\${LIBRARIES:-}" -c cron.database_name="$db" -c timezone="\${ZONE:-UTC}"
}`;

const load = bash`
# A dump names its roles but does not contain them. They are created without the right to log in.
create_roles() {
  local name='("([^"]|"")+"|[^ ,;"]+)'
  sed -nE "/^COPY .* FROM stdin;$/,/^\\\\\\.$/d
    /^(ALTER|GRANT|REVOKE|CREATE (POLICY|USER MAPPING|DATABASE :)|SET SESSION AUTH|SELECT set_config)/!d
    s/ (USING|WITH CHECK) .*//; p" |
    { grep -oE " (OWNER TO|OWNER|TO|FROM|ROLE|MAPPING FOR|AUTHORIZATION) $name(, $name)*" || true; } |
    sed -E 's/^ ([A-Z]+ )+//' | { grep -oE "$name" || true; } | sort -u |
    sed -E "/^(\"|[a-z_][a-z0-9_]*$)/!d; /^\"?(public\"?$|pg_|perennial_admin)/d; s/.*/CREATE ROLE &;/" | sql postgres
}
create_database() { # encoding
  local locale="LC_COLLATE 'C' LC_CTYPE 'C'"
  [ "$1" != UTF8 ] || locale=
  echo "DROP DATABASE IF EXISTS :\"name\"; CREATE DATABASE :\"name\" TEMPLATE template0 ENCODING :'code' $locale" |
    sql template1 -v name="$db" -v code="$1"
}
is_archive() { [ -d "$1" ] || [[ $(head -c 7 "$1" | tr -d '\0') =~ ^(PGDMP|toc.dat) ]]; }
load_dump() {
  local file=$1 text encoding
  case $file in *.gz | *.zst | *.xz | *.bz2) unpack "$file" >"$dir/unpacked"; file=$dir/unpacked ;; esac
  text=$file
  if is_archive "$file"; then text=$dir/schema.sql; pg_restore -s -f "$text" "$file"; fi
  [[ $(tail -c 500 "$text" | tr -d '\0') = *'PostgreSQL database dump complete'* ]] || fail "$1 is incomplete, or was not made by pg_dump."
  [[ $(head -n 3 "$text") != *'cluster dump'* ]] || fail "$1 was made by pg_dumpall. Use a restore script."
  create_roles <"$text"
  encoding=$(sed -n "/^SET client_encoding/ { s/.*'\(.*\)';/\1/p; q }" "$text")
  create_database "\${encoding:-UTF8}"
  if is_archive "$file"; then
    load_archive "$file" "$db" --no-tablespaces --no-subscriptions
  else
    # Leaves out what --clean and --create add, and tablespaces.
    sed -E '/^COPY .* FROM stdin;$/,/^\\\.$/b
      1,/^-- Name: /{ /^(DROP|ALTER|CREATE OR REPLACE VIEW|SELECT pg_catalog.lo_unlink|    NULL::|SELECT$)/d }
      /^(\\connect |(CREATE|ALTER|COMMENT ON|(GRANT|REVOKE) .* ON|ALTER ROLE .* IN) DATABASE |SET default_tablespace )/d' "$file" | admin >/dev/null
  fi
}
load_backup() {
  { cat "$1/create.sql" "$1/settings.sql"; pg_restore -s -f - "$1/database.dump"; } | create_roles
  { echo 'DROP DATABASE IF EXISTS :"name";'; sed '1s/ TABLESPACE .*;$/;/' "$1/create.sql"; } | sql template1 -v name="$db" -v template=template0
  load_archive "$1/database.dump" "$db" --no-tablespaces
  sed '/_tablespace/d' "$1/settings.sql" | admin -v name="$db" >/dev/null
}
isolate() {
  admin <<'SQL'
SET default_transaction_read_only = off;
SET session_replication_role = replica;
DROP EXTENSION IF EXISTS dblink CASCADE;
SELECT format('DROP SERVER %I CASCADE', srvname) FROM pg_foreign_server \gexec
SQL
}`;

/** An earlier database may have brought a role. Customers have signed `load` as it is, so this is derived from it. */
const loadAll = [
  loadArchive,
  load.replace(
    'CREATE ROLE &;',
    () => bash`DO \$role\$ BEGIN CREATE ROLE &; EXCEPTION WHEN duplicate_object THEN END \$role\$;`,
  ),
  'load_databases() { each_database load_backup "$1"; }',
].join('\n');

export const scratchPostgresql: ScratchScripts = {
  client: `${psql}\n${client}`,
  server,
  load: `${loadArchive}\n${load}`,
  loadAll,
};
