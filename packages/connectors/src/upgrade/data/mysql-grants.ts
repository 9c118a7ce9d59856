import type { StoredObject } from '@perennial/domain/delivery/upgrade/data/schema';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import { digestOf, type Query, unlessDenied } from './catalogue.ts';

const wildcards: Record<string, string> = { '%': '.*', _: '.' };

const isInScope = (scope: string, database: string): boolean => {
  const pattern = scope.replace(/\\?(.)/g, (all, character) => wildcards[all] ?? escapeRegExp(character));
  return new RegExp(`^${pattern}$`).test(database);
};

/** Returns whether the account, with its active roles, has a privilege on the whole database. */
export const ownPrivileges = async (query: Query): Promise<(privilege: string) => boolean> => {
  const database = (await query('SELECT DATABASE()'))[0]?.[0] ?? '';
  const held = (await query('SHOW GRANTS')).flatMap(([line]) => {
    const [, privileges, scope = '%'] = /^GRANT (.+?) ON (?:\*|`(.+?)`)\.\* TO /.exec(line ?? '') ?? [];
    return privileges && isInScope(scope.replaceAll('``', '`'), database) ? privileges.split(', ') : [];
  });
  return (privilege) => held.includes(privilege) || held.includes('ALL PRIVILEGES');
};

const account = "CONCAT(User, '@', Host)";
const here = 'CAST(Db AS BINARY) = CAST(DATABASE() AS BINARY)';

const grantQueries = [
  `SELECT Table_name, ${account}, Table_priv FROM mysql.tables_priv WHERE ${here}`,
  `SELECT Table_name, ${account}, CONCAT(Column_name, ' ', Column_priv) FROM mysql.columns_priv WHERE ${here}`,
  `SELECT Routine_name, ${account}, Proc_priv FROM mysql.procs_priv WHERE ${here}`,
  `SELECT 'database', ${account}, d.* FROM mysql.db d WHERE CAST(DATABASE() AS BINARY) LIKE CAST(Db AS BINARY)`,
];

/** Returns undefined if the account may not read the grant tables. */
export const mysqlGrants = async (query: Query): Promise<StoredObject[] | undefined> => {
  const rows = await unlessDenied(Promise.all(grantQueries.map((sql) => query(sql))));
  if (!rows) return undefined;
  return [...Map.groupBy(rows.flat(), ([object, grantee]) => `${object} to ${grantee}`)].map(
    ([name, same]) => ({
      type: 'grant',
      name,
      parent: same[0]?.[0] ?? '',
      hash: digestOf(),
      access: digestOf(...same.map(String).sort()),
    }),
  );
};
