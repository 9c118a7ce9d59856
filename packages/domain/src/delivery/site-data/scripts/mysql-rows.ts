/**
 * Dumps MySQL rows through the client. mysqldump rounds FLOAT, converts text to another character set, and writes
 * JSON numbers in a form that the server reads back differently.
 */
import { bash } from './bash.ts';

/**
 * `select_rows` prints queries that return the rows of `db` as SQL literals, each table after a `#rows` line.
 * The client escapes backslashes, tabs, line breaks and NULs. A JSON value that its text would not reproduce is
 * marked with `J`. Tables that keep their rows elsewhere are left out.
 */
export const selectRows = bash`
select_rows() {
  sql -D "$db" -e "SHOW VARIABLES LIKE 'system_versioning_insert_history';
    SELECT 'C', table_name, column_name, data_type, ifnull(nullif(generation_expression, '') LIKE 'ROW %', 'plain'), character_set_name
      FROM information_schema.columns WHERE table_schema = DATABASE() ORDER BY ordinal_position;
    SELECT table_type, table_name FROM information_schema.tables WHERE table_schema = DATABASE()
      AND engine NOT RLIKE '^(MRG_|FEDERATED|CONNECT|SPIDER)'" | awk -F '\t' -v q="'" '
  function id(s) { gsub(/\`/, "\`\`", s); return "\`" s "\`" }
  function text(s) { gsub(/[\\"]/, "&&", s); return "\"" s "\"" }
  function quoted(s, prefix) { return "CONCAT(" text(prefix q) "," s "," text(q) ")" }
  function escaped(s) { return "REPLACE(" s "," text(q) "," text(q q) ")" }
  function value(c, type) {
    if (type ~ /^(tiny|small|medium|big)?int$|decimal|year/) return c
    if (type ~ /float|double/) return quoted(c "*1e0")
    if (type ~ /^(bit|enum|set)$/) return "CAST(" c " AS UNSIGNED)"
    if (type ~ /date|time|uuid|inet/) return quoted(c)
    if (type == "json") return "IF(HEX(CAST(CONCAT(" c ") AS JSON))=HEX(" c ")," quoted(escaped(c)) ",CONCAT(\"J\"," escaped(c) "))"
    if (type !~ /char|text|binary|blob/) return quoted("HEX(" c ")", "X")
    return quoted(escaped("CAST(" c " AS BINARY)"), $6 ~ /^utf8/ ? "" : "_binary")
  }
  function add(c, type) { names[t] = names[t] "," c; values[t] = values[t] "," value(c, type) }
  { t = id($2) }
  /^system_/ { history = 1; next }
  $1 == "C" { if ($5 == "plain" || history && $5 && ++period[t]) add(id($3), $4); next }
  /^SEQ/ { print "SELECT CONCAT(" text("#sql DO SETVAL(" t ",") ",next_not_cached_value,\",0,\",cycle_count,\");\") FROM " t ";"; next }
  {
    all = history && /^SYSTEM V/ ? " FOR SYSTEM_TIME ALL" : ""
    if (all && !period[t]) { add("row_start", "time"); add("row_end", "time") }
    print "SELECT " text("#rows " t " (" substr(names[t], 2) ")") ";"
    print "SELECT " (names[t] ? substr(values[t], 2) : q q) " FROM " t all ";"
  }'
}`;

/**
 * `write_rows FOLDER` runs those queries from standard input, and appends INSERT statements with one row on each line
 * to the file that the last `#file` line names. Warning 1301 means that the server has replaced a value with NULL.
 */
export const writeRows = bash`
loading="autocommit = 1, foreign_key_checks = 0, time_zone = '+00:00', sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'
  /*M!101100 , system_versioning_insert_history = 1 */;"
write_rows() (
  { echo "SET sql_mode = '', time_zone = '+00:00', sql_select_limit = ~0, net_write_timeout = 3600
    /*M!100102 , max_statement_time = 0 */ /*!50708 , max_execution_time = 0 */;"; cat; } |
  sql --skip-raw --quick --skip-reconnect --show-warnings | TO=$1 HEAD="SET NAMES utf8mb4, $loading" awk -F '\t' -v OFS=, -v q="'" '
  function json(s, out, t) {
    while (match(s, /"([^"\\]|\\\\(\\\\|[^\\]))*"|[-+.0-9a-z]+|[^ ]/)) {
      t = substr(s, RSTART, RLENGTH); s = substr(s, RSTART + RLENGTH)
      if (s ~ /^:/) t = "JSON_UNQUOTE(" q t q ")"
      else if (t ~ /^"|^[tfn]/ || t ~ /\.(0|[0-9]*[1-9])$/ && length(t) < 16) t = "CAST(" q t q " AS JSON)"
      out = out (t == "{" ? "JSON_OBJECT(" : t == "[" ? "JSON_ARRAY(" : t == "}" || t == "]" ? ")" : t == ":" ? "," : t)
    }
    return "CAST(" out " AS JSON)"
  }
  function end() { if (size) print ";" >>file; size = 0 }
  /^(#|Warning|Note|Error)/ {
    end(); gsub(/\\\\/, "\\")
    if (sub(/^#file /, "")) {
      file = ENVIRON["TO"] $0; printf "" >(ENVIRON["TO"] "/.begun")
      print ENVIRON["HEAD"] >>file
    } else if (sub(/^#rows /, "")) print "-- Rows of " (table = $0) >>file
    else if (sub(/^#sql /, "")) print >>file
    else if (/^Error|Code 1301/) { print "Cannot read " table ": " $0 | "cat >&2"; exit 1 }
    next
  }
  {
    if (/^J/ || index($0, "\tJ")) for (i = 1; i <= NF; i++) if ($i ~ /^J/) $i = json(substr($i, 2))
    $1 = $1
    if (size + length($0) > 1e6) end()
    print (size ? ",(" : "INSERT INTO " table " VALUES\n(") $0 ")" >>file
    size += length($0) + 4
  }
  END { end() }'
)`;

/** mysqldump takes about half the time, and is exact if `is_plain`: its session converts no text, and no column needs care. */
export const plainRows = bash`
is_plain() {
  [ -n "$dumper_sets" ] || keeps binary || return
  [ "$(sql -D "$db" -e "SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND (extra RLIKE 'INVISIBLE|(L|D) GEN|ROW'
    OR data_type NOT RLIKE '^(tiny|small|medium|big)?int$|decimal|char|text|binary|blob|date|time') UNION SELECT 1 FROM information_schema.tables
    WHERE table_schema = DATABASE() AND table_type NOT IN ('BASE TABLE', 'VIEW') UNION SELECT 0")" = 0 ]
}
plain_rows() {
  echo "SET NAMES binary, $loading"
  dump_charset=binary dump -t --compact --comments --quick --tz-utc "$@"
  echo 'SET NAMES utf8mb4;'
}`;
