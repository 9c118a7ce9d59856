/** Each PostgreSQL database is restored beside the live one. All then take the live names in one transaction. */
import { bash, type EngineScripts } from './bash.ts';
import { postgresMayEnd } from './hold-queries.ts';
import { checkSessions } from './postgresql-sessions.ts';
import { compareWithSource } from './postgresql-source.ts';

export const psql = bash`
conninfo() { printf "dbname='%s'" "$(printf %s "$1" | sed "s/['\\\\]/\\\\&/g")"; }
sql() { # database [psql options], with the statements on standard input
  PGCLIENTENCODING=UTF8 psql -XAtqw -v ON_ERROR_STOP=1 -d "$(conninfo "$1")" "\${@:2}" \
    -c 'SET statement_timeout = 0; SET client_min_messages = warning; SET search_path = pg_catalog' -f -
}`;

const connect = bash`
url_part() {
  case $1=$2 in
    dbname=*) export PGDATABASE=$2 ;;
    ssl=true | ssl=1) export PGSSLMODE=verify-full ;;
    sslmode=no-verify) export PGSSLMODE=require ;;
    user=* | password=* | host=* | port=* | options=* | sslmode=* | sslcert=* | sslkey=* | sslrootcert=*) export "PG\${1^^}=$2" ;;
  esac
}
db_connect() {
  if [ -n "$url" ]; then unset PGSERVICE PGHOSTADDR; read_url; fi
  export PGCONNECT_TIMEOUT=\${PGCONNECT_TIMEOUT:-20}
  unset PGCLIENTENCODING
  [ -z "\${PGSERVICE:-}" ] || PGDATABASE=$(psql -XAtw -c 'SELECT current_database()')
  db=\${PGDATABASE:-}
  [ -n "$db" ] || fail 'No database is named. Set DATABASE_URL or PGDATABASE for this site.'
  name_spare
  # A database is created, renamed and dropped from a session in another one.
  maintenance=postgres
  [ "$db" != postgres ] || maintenance=template1
}`;

const exists = bash`
db_exists() { [ "$(echo "SELECT count(*) FROM pg_database WHERE datname = :'name'" | sql "$maintenance" -v name="$db")" != 0 ]; }`;

/** pg_dump writes a database's own properties only under its present name, so they are read from the catalogue. */
const save = bash`
db_save() { each_database save_database "$1"; }
save_database() {
  is_gone && return
  mkdir -p "$1"
  sql "$db" -v create="$1/create.sql" -v settings="$1/settings.sql" <<'SQL'
SELECT oid AS id FROM pg_database WHERE datname = current_database() \gset
\o :create
SELECT format('CREATE DATABASE :"name" TEMPLATE :"template" OWNER %s ENCODING %L LC_COLLATE %L LC_CTYPE %L',
    datdba::regrole, pg_encoding_to_char(encoding), datcollate, datctype)
  || CASE j->>'datlocprovider'
    WHEN 'c' THEN ' LOCALE_PROVIDER libc'
    WHEN 'i' THEN format(' LOCALE_PROVIDER icu ICU_LOCALE %L', coalesce(j->>'datlocale', j->>'daticulocale'))
    WHEN 'b' THEN format(' LOCALE_PROVIDER builtin BUILTIN_LOCALE %L', j->>'datlocale') ELSE '' END
  || coalesce(' ICU_RULES ' || quote_literal(j->>'daticurules'), '')
  || coalesce(' TABLESPACE ' || quote_ident(nullif(spcname, 'pg_default')), '') || ';'
  FROM pg_database d JOIN pg_tablespace t ON t.oid = dattablespace, to_jsonb(d) j WHERE d.oid = :id;
SELECT format('REVOKE ALL ON DATABASE :"name" FROM PUBLIC, %s;', datdba::regrole)
  FROM pg_database WHERE oid = :id AND datacl IS NOT NULL;
SELECT format('GRANT %s ON DATABASE :"name" TO %s%s;', privilege_type,
    CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
  FROM pg_database, aclexplode(datacl) WHERE oid = :id;
\qecho -- end
\o :settings
SELECT format('ALTER DATABASE :"name" CONNECTION LIMIT %s; COMMENT ON DATABASE :"name" IS %L;',
  datconnlimit, shobj_description(oid, 'pg_database')) FROM pg_database WHERE oid = :id;
-- A list cannot be written as one literal.
SELECT format(CASE WHEN name ~ '^(search_path|temp_tablespaces|.*_preload_libraries)$'
    THEN 'SELECT set_config(%2$L, %3$L, false); ALTER %1$s DATABASE :"name" SET %2$I FROM CURRENT;'
    ELSE 'ALTER %s DATABASE :"name" SET %I TO %L;' END,
    'ROLE ' || nullif(setrole, 0)::regrole || ' IN', name, substr(setting, length(name) + 2))
  FROM pg_db_role_setting, unnest(setconfig) setting, split_part(setting, '=', 1) name WHERE setdatabase = :id;
\qecho -- end
SQL
  # psql does not report every failed write.
  [ "$(tail -qn 1 "$1/create.sql" "$1/settings.sql")" = $'-- end\n-- end' ] || fail "Cannot write to $1. Is the disk full?"
  # A role's or database's client_encoding may lack some of the stored characters.
  pg_dump -w -Fc -Z1 -E "$(echo 'SHOW server_encoding' | sql "$db")" --no-subscriptions -f "$1/database.dump" -d "$(conninfo "$db")"
}`;

export const loadArchive = bash`
load_archive() { # file database [pg_restore options]
  local list schemas restore=(pg_restore -w --exit-on-error -L /dev/stdin -d "$(conninfo "$2")" "\${@:3}")
  # An extension brings its own comment, and one from a template belongs to another role.
  list=$(pg_restore -l "$1" | sed '/^[0-9; ]* COMMENT - EXTENSION /d') || return
  # Schemas and their grants come first, because an object's owner needs CREATE on its schema.
  schemas=$(echo "$list" | awk '$4 == "SCHEMA" { own[$6]; print }
    $4 $5 $6 == "ACL-SCHEMA" && ($7 in own || $7 == "public")')
  [ -z "$schemas" ] || echo "$schemas" | "\${restore[@]}" "$1" || return
  echo "$list" | grep -vxFf <(echo "$schemas") | "\${restore[@]}" -j "\${BACKUP_JOBS:-2}" "$1"
}`;

const load = bash`
disconnect="SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity a JOIN pg_roles r ON r.oid = a.usesysid
  WHERE datname = :'name' AND ${postgresMayEnd};"
db_drop() { echo "$disconnect" 'DROP DATABASE IF EXISTS :"name"' | sql "$maintenance" -v name="$1" >/dev/null; }
drop_spare() { name_spare; db_drop "$spare"; }
db_discard() { each_database drop_spare; }
load_spare() {
  local log
  drop_spare
  sql "$maintenance" -v name="$spare" -v template="\${BACKUP_TEMPLATE:-template0}" <"$1/create.sql"
  # A dump does not set these, although they change how it is read.
  log=$(PGOPTIONS="\${PGOPTIONS:-} -c array_nulls=on -c transform_null_equals=off" load_archive "$1/database.dump" "$spare" 2>&1) ||
    fail "The dump in $1 could not be restored. The live database is unchanged. $log"
  [[ $log != *WARNING:*privileges* ]] || fail "The grants could not be restored. Set BACKUP_DATABASE_URL to a role that may. $log"
  sql "$spare" -v name="$spare" <"$1/settings.sql" >/dev/null
}`;

/** Columns are read in the dump's order, which inheritance can change. An extension's table is dumped only in part. */
const test = bash`
rows_in_dump() {
  PARTIAL=$'\n'$partial$'\n' awk '
    rows { if ($0 == "\\.") rows = 0; else if (whole) print "R" $0; next }
    sub(/^COPY /, "") && sub(/ FROM stdin;$/, "") { rows = 1; whole = !index(ENVIRON["PARTIAL"], "\n" $1 "\n"); if (whole) print "T" $0 }
  ' | digest
}
db_test() {
  local encoding partial
  load_spare "$1"
  encoding=$(pg_restore -L /dev/null -f - "$1/database.dump" | grep '^SET client_encoding')
  partial=$(echo "$encoding SELECT unnest(extconfig)::regclass FROM pg_extension" | sql "$spare")
  pg_restore -a -f - "$1/database.dump" | rows_in_dump >"$work/saved"
  {
    echo "$encoding SET DateStyle = ISO; SET IntervalStyle = postgres; SET extra_float_digits = 3;"
    sed -E 's/(.*)\t.*/SELECT $name$\\T\1$name$; COPY \1 TO STDOUT;/' "$work/saved"
  } | sql "$spare" | sed 's/^\\T/T/; t; s/^/R/' | digest >"$work/restored"
  require_equal
  require_source
  drop_spare
}`;

const replace = bash`
db_stage() {
  load_spare "$1"
  echo 'SET client_min_messages = error; ANALYZE' | sql "$spare"
}
raise_counters() {
  sql "$db" <<'SQL' | sql "$spare" >/dev/null
SELECT 'SET default_transaction_read_only = off;';
SELECT format('SELECT setval(seqrelid, %1$s) FROM pg_sequence WHERE seqrelid = to_regclass(%2$L) AND %1$s BETWEEN seqmin AND seqmax
    AND (%1$s - coalesce(pg_sequence_last_value(seqrelid), seqstart)::numeric) * seqincrement >= 0;',
  last_value, format('%I.%I', schemaname, sequencename)) FROM pg_sequences WHERE last_value IS NOT NULL;
SQL
}
plan_swap() {
  local n=\${#names[@]}
  name_spare
  db_drop "\${spare}_old"
  if [ -n "$keeps_counters" ] && db_exists; then raise_counters; fi
  names+=(-v "name$n=$db" -v "spare$n=$spare" -v "old$n=\${spare}_old")
  swap+="\\set name :name$n
SELECT pg_stat_clear_snapshot(); $disconnect
SELECT format('ALTER DATABASE %I RENAME TO %I', datname, :'old$n') FROM pg_database WHERE datname = :'name' \\gexec
ALTER DATABASE :\"spare$n\" RENAME TO :\"name\";
"
}
drop_old() {
  name_spare
  db_drop "\${spare}_old" || echo "WARNING: the replaced database \${spare}_old could not be dropped. Drop it manually."
}
db_replace() {
  local try names=() swap=$'BEGIN; SET LOCAL synchronous_commit = on;\n'
  each_database plan_swap
  # Each try waits 5 seconds for other sessions to end.
  for try in 1 2 3 4 5 6 7 8; do
    if echo "$swap COMMIT;" | sql "$maintenance" "\${names[@]}" >/dev/null; then each_database drop_old; return; fi
  done
  fail "Database \${databases[*]} could not be replaced. Close its other sessions or grant pg_signal_backend, then retry."
}`;

const prerequisites = bash`
db_prerequisites() {
  local server tool version found provided=
  need psql pg_dump pg_restore
  is_gone && return
  server=$(echo "SELECT current_setting('server_version_num')::int / 10000" | sql "$db")
  [ "$server" -ge 12 ] || fail "Built-in backups need PostgreSQL 12 or newer; the server is version $server."
  # A newer pg_dump writes statements that an older server may reject.
  for tool in pg_dump pg_restore; do
    version=$($tool --version | sed -E 's/^[^0-9]*([0-9]+).*/\1/')
    [ "$version" -ge "$server" ] && { [ "$version" -lt 17 ] || [ "$server" -ge 17 ]; } ||
      problem "$tool is version $version, but the server is version $server. Put the client of version $server first in PATH."
  done
  sql "$maintenance" </dev/null || problem "The role must be able to connect to the database $maintenance."
  [ -z "\${BACKUP_TEMPLATE:-}" ] || provided=$(echo "SELECT string_agg(extname, ',') FROM pg_extension" | sql "$BACKUP_TEMPLATE")
  db_kb+=$(echo 'SELECT pg_database_size(current_database()) / 1024' | sql "$db")
  found=$(sql "$db" -v provided="$provided" <<'SQL'
SELECT oid AS id, current_setting('is_superuser') AS super FROM pg_database WHERE datname = current_database() \gset
SELECT 'The connection is read-only. Connect to the primary, as a role that may write.'
  WHERE current_setting('transaction_read_only')::boolean;
SELECT format('Subscription %I cannot be restored. Use your own backup steps.', subname) FROM pg_subscription WHERE subdbid = :id;
SELECT 'pg_cron can exist in only one database, so a copy cannot be restored. Move it, or use your own backup steps.'
  FROM pg_extension WHERE extname = 'pg_cron';
\if :super \q \endif
SELECT format('Role %1$I cannot create databases. Run: ALTER ROLE %1$I CREATEDB', rolname)
  FROM pg_roles WHERE rolname = current_user AND NOT rolcreatedb;
SELECT format('Role %s owns %s (%s objects in all). Make %I the owner or a member of that role, or set BACKUP_DATABASE_URL.',
    owner::regrole, min(pg_describe_object(class, id, 0)), count(*), current_user)
  FROM (SELECT tableoid, oid, datdba FROM pg_database WHERE oid = :id
    UNION ALL SELECT tableoid, oid, relowner FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'S', 'f') AND relpersistence <> 't'
    UNION ALL SELECT tableoid, oid, proowner FROM pg_proc
    UNION ALL SELECT tableoid, oid, typowner FROM pg_type WHERE typtype IN ('d', 'e', 'r')
    UNION ALL SELECT tableoid, oid, nspowner FROM pg_namespace WHERE nspname !~ '^pg_'
    UNION ALL SELECT tableoid, oid, evtowner FROM pg_event_trigger
    UNION ALL SELECT tableoid, oid, defaclrole FROM pg_default_acl) o (class, id, owner)
  WHERE (id >= 16384 OR id = :id) AND NOT pg_has_role(owner, 'USAGE')
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = class AND objid = id AND deptype = 'e') GROUP BY owner;
SELECT format('Only a superuser can restore extension %I. Set BACKUP_TEMPLATE or BACKUP_DATABASE_URL.', name)
  FROM pg_available_extension_versions v WHERE installed AND superuser AND to_jsonb(v)->>'trusted' IS DISTINCT FROM 'true'
    AND name <> ALL (string_to_array('plpgsql,' || :'provided', ','));
SELECT format('Row security hides rows of %s. Run: ALTER ROLE %I BYPASSRLS', oid::regclass, current_user)
  FROM pg_class WHERE relrowsecurity AND row_security_active(oid) LIMIT 1;
SELECT format('Role %s has settings in this database, which %I cannot restore. Set BACKUP_DATABASE_URL.', setrole::regrole, rolname)
  FROM pg_db_role_setting, pg_roles r WHERE setdatabase = :id AND rolname = current_user AND setrole NOT IN (0, r.oid) AND NOT rolcreaterole;
SELECT current_setting('server_version_num')::int >= 150000 AS grantable \gset
SELECT format('Role %I cannot restore the database setting %s. Grant SET on that parameter, or set BACKUP_DATABASE_URL.', current_user, key)
  FROM pg_db_role_setting, unnest(setconfig) entry, split_part(entry, '=', 1) key
  WHERE setdatabase = :id AND key <> 'role' AND key NOT IN (SELECT name FROM pg_settings WHERE context = 'user')
\if :grantable
    AND NOT has_parameter_privilege(key, 'SET')
\endif
;
SQL
  )
  [ -z "$found" ] || problem "Database $db: $found"
  check_sessions
}`;

export const postgresql: EngineScripts = {
  connect: `${psql}\n${connect}`,
  save: `${exists}\n${save}`,
  load: `${loadArchive}\n${load}`,
  test: `${compareWithSource}\n${test}`,
  replace: `${exists}\n${replace}`,
  prerequisites: `${exists}\n${checkSessions}\n${prerequisites}`,
};
