/**
 * Compares a test restore with the live database. The server hashes the rows of both in its own encoding, so no value
 * passes through COPY, a conversion or a client program.
 */
import { bash } from './bash.ts';
import { requireSource } from './common.ts';

/** Needs `encoding`, so that tables are named as in the dump. A restore can reorder inherited columns. */
const byteSums = bash`
byte_sums() {
  { echo "$encoding"; cat <<'SQL'; } | sql "$1" -F $'\t'
SET DateStyle = ISO; SET IntervalStyle = postgres; SET TimeZone = UTC; SET extra_float_digits = 3; SET bytea_output = hex;
SET row_security = off; SET quote_all_identifiers = off;
SELECT format('SELECT %1$L, count(*), sum(hashtextextended(ROW(%2$s)::text COLLATE "C", 0)) FROM ONLY %1$s', c.oid::regclass,
    (SELECT string_agg(quote_ident(attname), ',' ORDER BY attname) FROM pg_attribute
      WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''))
  FROM pg_class c WHERE relkind = 'r' AND relpersistence <> 't' AND relnamespace::regnamespace::text !~ '^(pg_|information_schema$)'
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e') \gexec
SQL
}`;

/** Reads only the tables that differ from their copies. */
const dumpAgain = bash`
dump_again() {
  local tables
  mapfile -t tables < <(comm -23 <(sort "$work/source") <(sort "$work/copy") | sed 's/\t.*//; s/^/--table=/')
  ((\${#tables[@]})) || return 0
  pg_dump -w --section=data -E "$(echo 'SHOW server_encoding' | sql "$1")" "\${tables[@]}" -d "$(conninfo "$1")" | rows_in_dump
}`;

export const compareWithSource = [byteSums, dumpAgain, requireSource].join('\n');
