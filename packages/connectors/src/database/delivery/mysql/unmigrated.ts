import type { Catalog } from '../../delta/reverse/unmigrated.ts';
import { ident } from '../../mysql/identifier.ts';
import { unlessDenied } from './describe.ts';
import type { Session } from './session.ts';

export const mysqlCatalog = async ({ query }: Session): Promise<Catalog> => {
  const tables = await query("SHOW FULL TABLES WHERE Table_type NOT IN ('VIEW', 'SEQUENCE')");
  const names = new Set(tables.map(([name]) => name));
  const rows = await query(
    `SELECT TABLE_NAME, COLUMN_NAME, COLUMN_DEFAULT, EXTRA FROM information_schema.COLUMNS
     WHERE TABLE_SCHEMA = DATABASE() ORDER BY TABLE_NAME, ORDINAL_POSITION`,
  );
  return {
    columns: rows
      .filter(([table]) => names.has(table))
      .map(([table, name, fallback, extra]) => {
        const column = ident(name ?? '');
        // MariaDB marks an expression only by leaving it unquoted.
        const isFilled =
          /auto_increment|generated|on update/i.test(extra ?? '') ||
          /^current_timestamp|^[^']*\(.*\)$/i.test(fallback ?? '');
        const unentered = fallback === null ? 'NULL' : `CRC32(DEFAULT(${column}))`;
        const entered = isFilled ? undefined : `NULLIF(CRC32(${column}), ${unentered})`;
        return { table: table ?? '', column: name ?? '', entered };
      }),
    rowHash: (columns) =>
      `CRC32(CONCAT_WS(',', ${columns.map((name) => `IFNULL(CRC32(${ident(name)}), '')`).join()}))`,
    select: (fields, table) => unlessDenied(query(`SELECT ${fields} FROM ${ident(table)}`), []),
  };
};
