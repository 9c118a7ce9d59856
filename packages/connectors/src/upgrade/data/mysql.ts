import type { Method } from '@perennial/domain/delivery/upgrade/data/schema';
import { replicaQueries } from '../../probe/sql.ts';
import { type Catalogue, type Query, replica, tablesIn } from './catalogue.ts';
import { mysqlMethods } from './mysql-hashes.ts';

export const quoted = (name: string | null | undefined): string => `\`${name?.replaceAll('`', '``')}\``;

const columns = `
  SELECT table_name, column_name, character_set_name, column_key = 'PRI', data_type, character_maximum_length FROM information_schema.columns
  WHERE table_schema = DATABASE() ORDER BY 1, 2`;

const baseTables = `
  SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() AND table_type NOT IN ('VIEW', 'SEQUENCE')`;

/** The catalogue hides what the user may not read. Only a user who may read the whole database learns that a table is missing. */
const seesEverything = (query: Query): Promise<boolean> =>
  query('SELECT 1 FROM perennial_no_such_table').then(
    () => true,
    (error: unknown) => error instanceof Error && 'code' in error && error.code === 'ER_NO_SUCH_TABLE',
  );

export const mysqlCatalogue = async (query: Query, method: Method): Promise<Catalogue> => {
  const { textOf, hashes } = mysqlMethods[method];
  await query("SET time_zone = '+00:00', sql_select_limit = 18446744073709551615");
  const names = new Set((await query(baseTables)).flat());
  const rows = (await query(columns))
    .filter(([table = null]) => names.has(table))
    .map(([table = null, column = null, charset, isKey = null, type, length]) => {
      const { value, rounded = null } = textOf(quoted(column), {
        type: type ?? '',
        charset,
        length: Number(length),
      });
      return [table, quoted(table), column, value, isKey, rounded];
    });
  return {
    database: (await query('SELECT DATABASE()'))[0]?.[0] ?? '',
    tables: tablesIn(rows),
    unreadable: (await seesEverything(query))
      ? (await query(replicaQueries.mysql)).map(() => replica)
      : [{ name: '*', reason: 'The user lacks SELECT on the whole database.' }],
    hashes: ({ source, columns: all }, key) => ({ setup: '', from: source, ...hashes(all, key) }),
  };
};
