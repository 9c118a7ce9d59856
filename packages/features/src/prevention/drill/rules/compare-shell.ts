/** The bash script that compares a drill's copy with the live site, which it only reads. A change needs new signatures. */
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { bash } from '@perennial/domain/delivery/site-data/scripts/bash';
import { readUrl } from '@perennial/domain/delivery/site-data/scripts/common';
import { mysql } from '@perennial/domain/delivery/site-data/scripts/mysql';
import { linkTargets } from '@perennial/domain/delivery/site-data/scripts/other-files';
import { postgresql } from '@perennial/domain/delivery/site-data/scripts/postgresql';

/**
 * `tables DATABASE` prints each table's name, whether it has rows, a time at which it existed, the time of its last
 * change, and its OID. What the server does not know is 0. Only MySQL knows when a table was created.
 */
const engines: Record<DatabaseEngine, { connect: string; tables: string }> = {
  postgresql: {
    connect: postgresql.connect,
    tables: bash`
tables() {
  sql "$1" -F $'\t' <<'SQL'
SET lock_timeout = '20s';
SELECT format('SELECT %L, EXISTS (SELECT FROM ONLY %s)::int, %s, 0, %s', regexp_replace(schemaname || '.' || relname, '^public[.]', ''), relid::regclass,
    coalesce(ceil(1000 * extract(epoch FROM least(last_vacuum, last_autovacuum, last_analyze, last_autoanalyze))), 0), relid)
  FROM pg_stat_user_tables WHERE schemaname !~ '^pg_' AND (SELECT relkind FROM pg_class WHERE oid = relid) = 'r' \gexec
SQL
}
dumped_oids() { pg_restore -l "$(cat backup)" 2>/dev/null | awk '/^[0-9]/ { print $3 }'; }`,
  },
  mysql: {
    connect: mysql.connect,
    tables: bash`
tables() {
  sql -D "$1" <<'SQL' | sql -D "$1"
/*!80003 SET information_schema_stats_expiry = 0 */;
SELECT concat('SELECT ', quote(table_name), ', EXISTS (SELECT 1 FROM \`', replace(table_name, '\`', '\`\`'), '\`), ',
    1000 * ifnull(unix_timestamp(create_time), 0), ', ', 1000 * ifnull(unix_timestamp(update_time) + 1, 0), ', 0;')
  FROM information_schema.tables WHERE table_schema = DATABASE() AND table_type <> 'VIEW';
SQL
}
dumped_oids() { :; }`,
  },
};

const readList = bash`
: >findings
note() { printf '%s\t%s\n' "$@" >>"$dir/findings"; }
list=$(for n in {2..20}; do name=PERENNIAL_INPUT_$n; printf %s "\${!name}"; done)
listed() { sed -n "s/^$1 //p" <<<"$list"; }
[[ $list = *end ]] || { list=; note unread "the site's list, which is too long"; }
export VOLATILE_TABLES=$(listed volatileTables | paste -sd '|') VOLATILE_FILES=$(listed volatileFiles | paste -sd '|')`;

const listLiveTables = bash`
db_connect
mapfile -t databases < <(listed databases | grep . || echo "$db")
printf '%s\n' "\${databases[@]}" >"$dir/databases"
for n in "\${!databases[@]}"; do tables "\${databases[n]}" >"$dir/live-$n" || rm "$dir/live-$n"; done`;

/** A stated time has whole seconds. A file that was created shortly before its last write tells when its job began. */
const backupTimes = bash`
begun() { xargs -d '\n' -r stat -Lc '%W %Y' 2>/dev/null | awk '$2 - $1 < 21600 { print $1 "999" }'; }
taken=$({ sed '2,$s/...$/999/' taken; begun <backup; } 2>/dev/null | sort -n | head -n 1)
files_taken=$({ echo "\${taken:-0}"; cat files-taken; begun <archives; } 2>/dev/null | sort -n | head -n 1)`;

/**
 * A built-in backup has every table of its databases. In PostgreSQL, OIDs grow with time: a table is older than a dump
 * that has a higher one, and was renamed if the dump has its own.
 */
const compareTables = bash`
is_up || cannot 'The scratch server has stopped.'
dumped_oids >oids
n=0
while IFS= read -r name; do
  live=live-$((n++)) absent=0
  [ -e "$live" ] || { note unread "database $name"; continue; }
  { tables "$name" || { ((n == 1)) && tables "$db"; } || absent=1; } >copied 2>/dev/null
  NAME=$name awk -F '\t' -v taken="\${taken:-0}" -v absent=$absent -v kind="$KIND" '
    function note(what) { print what "\t" ENVIRON["NAME"] "." $1 }
    FILENAME == "oids" { dumped[$1]; if ($1 > last) last = $1; archive = 1; next }
    FILENAME == "copied" { rows[$1] = $2; next }
    !second { if (!archive && $1 in rows && $5 > last) last = $5; next }
    ENVIRON["VOLATILE_TABLES"] && ($1 ~ ENVIRON["VOLATILE_TABLES"] || "public." $1 ~ ENVIRON["VOLATILE_TABLES"]) { next }
    $1 in rows { note(rows[$1] || !$2 || kind == "built-in" ? "table" : $4 && $4 <= taken ? "emptied" : "empty"); next }
    !$5 && taken && $3 > taken || !absent && (kind == "built-in" || $5 in dumped) { note("newer"); next }
    { note(absent || $3 && $3 <= taken || $5 < last + 0 ? "missing" : "undated") }
  ' oids copied "$live" second=1 "$live" >>findings || cannot 'The tables could not be compared.'
done <databases`;

/** An archive may add leading folders, so a file is found by its size and the end of its path. */
const compareFiles = bash`
lines() { tr '\n\0' '?\n'; }
list_files() { # path kind
  local real
  real=$(realpath -e -- "$1") && printf 'root\t%s\t%s\t%s\0' "$2" "\${1#"$SITE_FOLDER"/}" "\${real##*/}" &&
    find "$real" -ignore_readdir_race \( -name '.perennial*' -o -name lost+found \) -prune -o -type f -printf '%C@\t%T@\t%s\t%P\0' ||
    note unread "$1"
}
mapfile -t folders < <(listed folders)
[ \${#folders[@]} != 0 ] || [ ! -s archives ] || note unread 'the attachments, because no product file names their folders'
(
  cd "$SITE_FOLDER" || { note unread "$SITE_FOLDER"; exit; }
  for folder in "\${folders[@]}"; do list_files "$folder" data; done
  PERENNIAL_EXCLUDED_LINKS=$(listed excludedLinks) links | while IFS= read -rd '' link; do
    target=$(realpath -qe "$link") && [[ $(realpath "\${link%/*}")/ != "\${target%/}"/* ]] && list_files "$link" data
  done
  listed files | while IFS= read -r file; do list_files "$file" configuration; done
) 2>/dev/null | lines >live-files
find files -type f -printf '%s\t%P\0' | lines >copied
[[ -s archives || -s copied || $KIND = built-in ]] && expected=1 || expected=0
awk -F '\t' -v taken="$files_taken" -v expected=$expected -v kind="$KIND" '
  FILENAME == "copied" { any = 1; path = $2; do has[$1, path]; while (sub(/^[^\/]*\//, "", path)); next }
  $1 == "root" { optional = !expected || $2 != "data"; root = $3; base = $4; next }
  { path = root ($4 == "" ? "" : "/" $4) }
  ENVIRON["VOLATILE_FILES"] && path ~ ENVIRON["VOLATILE_FILES"] { next }
  {
    if (($3, $4 == "" ? base : $4) in has) what = "file"
    else if (optional && (kind != "built-in" || $2 * 1000 <= taken)) what = "omitted"
    else if (taken && $2 * 1000 > taken) what = "newer"
    else what = taken && ($1 * 1000 <= taken || !any) ? "missing" : "undated"
    print what "\t" path
  }' copied live-files >>findings || cannot 'The files could not be compared.'`;

const verdict = bash`
count() { grep -cE "^($1)"$'\t' findings; }
say() { (($(count "$1") == 0)) || echo "$2 ($(count "$1")): $(sed -n "s/^$1\t//p" findings | head -n 5 | paste -sd ,)"; }
echo "Found in the copy: $(count table) tables and $(count file) files."
say newer 'Newer than the backup'
say unread 'Not compared, because it could not be read at the site'
say omitted 'Not part of this backup'
say undated 'Not in the copy, and of unknown age'
say empty 'Empty in the copy, with rows of unknown age at the site'
say emptied 'Empty in the copy, although their rows are older'
say missing 'Missing from the backup'
(($(count 'missing|emptied') == 0)) || { echo comparison=differs; failed 'The backup is incomplete.'; }
(($(count 'unread|omitted|undated|empty') == 0)) || { echo comparison=partial; cannot 'The comparison is incomplete.'; }
echo comparison=complete
passed`;

/** `toCopy` forgets the live database, and connects to the copy. */
export const compareBody = (engine: DatabaseEngine, toCopy: string[]): string[] => [
  readList,
  engines[engine].tables,
  ': >databases',
  '(',
  bash`cd "$SITE_FOLDER" 2>/dev/null; PATH=\${BIN:+$BIN:}$PATH`,
  readUrl,
  engines[engine].connect,
  listLiveTables,
  ') || note unread "the database"',
  ...toCopy,
  backupTimes,
  compareTables,
  linkTargets,
  compareFiles,
  verdict,
];
