/**
 * Compares a test restore with the live database. The server adds up the stored bytes of both, so the result does not
 * depend on anything that the dump does.
 */
import { bash } from './bash.ts';
import { requireSource } from './common.ts';

/** `byte_sums DATABASE` prints each table's name, row count and checksum. CAST would turn a very long string into NULL. */
const byteSums = bash`
byte_sums() {
  sql -D "$1" -e "SELECT 'C', table_name, column_name, data_type FROM information_schema.columns
      WHERE table_schema = DATABASE() AND ifnull(generation_expression, '') = '' ORDER BY ordinal_position;
    SELECT 'T', table_name FROM information_schema.tables WHERE table_schema = DATABASE() AND table_type <> 'SEQUENCE'
      AND engine NOT RLIKE '^(MRG_|FEDERATED|CONNECT|SPIDER)'" | awk -F '\t' '
  function id(s) { gsub(/\`/, "\`\`", s); return "\`" s "\`" }
  BEGIN { print "SET net_write_timeout = 3600 /*M!100102 , max_statement_time = 0 */ /*!50708 , max_execution_time = 0 */;" }
  $1 == "C" {
    value = $4 ~ /char|text|binary|blob/ ? id($3) : "CAST(" id($3) ($4 ~ /float|double/ ? "*1e0" : "") " AS BINARY)"
    cells[$2] = cells[$2] ",IFNULL(CRC32(" value "),-1)"
    next
  }
  {
    name = id($2); gsub(/[\\"]/, "&&", name)
    print "SELECT \"" name "\", COUNT(*), SUM(CRC32(CONCAT_WS(0x2c,0" cells[$2] "))) FROM " id($2) ";"
  }' | sql -D "$1"
}`;

export const compareWithSource = `${byteSums}\n${requireSource}`;
