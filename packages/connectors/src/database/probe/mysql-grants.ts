/** What the lines of SHOW GRANTS allow. Source: MariaDB documentation, "GRANT"; MySQL Reference Manual, "GRANT Statement". */
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';

/** `database` and `table`: undefined where the grant is for all of them. */
type Grant = { privileges: ReadonlySet<string>; database?: RegExp; table?: string };

const name = '(\\*|`(?:[^`]|``)+`)';
const grantLine = new RegExp(`^GRANT (.+?) ON (?:TABLE )?${name}\\.${name} TO `, 'i');

const unquoted = (text: string): string => text.slice(1, -1).replaceAll('``', '`');

/** In a grant for a whole database `_` and `%` stand for anything, unless a backslash is before them. */
const patternOf = (text: string): RegExp => {
  const parts = text.match(/\\[_%]|[\s\S]/gu) ?? [];
  const source = parts.map((part) => {
    if (part === '%') return '.*';
    if (part === '_') return '.';
    return escapeRegExp(part.startsWith('\\') && part.length > 1 ? part.slice(1) : part);
  });
  return new RegExp(`^${source.join('')}$`, 'su');
};

/** Column-level grants count too; the plan's author chooses which columns are read. */
const privilegesIn = (list: string): Set<string> =>
  new Set(
    list
      .replaceAll(/\([^)]*\)/g, '')
      .split(',')
      .map((one) => one.trim().toUpperCase()),
  );

const grantOf = (line: string): Grant[] => {
  const [, privileges, database = '*', table = '*'] = grantLine.exec(line) ?? [];
  if (privileges === undefined) return [];
  const own = table === '*' ? undefined : unquoted(table);
  const where =
    own === undefined || database === '*'
      ? patternOf
      : (text: string) => new RegExp(`^${escapeRegExp(text)}$`, 'u');
  return [
    {
      privileges: privilegesIn(privileges),
      ...(database === '*' ? {} : { database: where(unquoted(database)) }),
      ...(own === undefined ? {} : { table: own }),
    },
  ];
};

/** Whether the user may do something: `allows('SELECT', 'erp', 'item')`; without a table: anywhere in the database. */
export type Allows = (privilege: string, database?: string, table?: string) => boolean;

export const grantsOf = (lines: readonly string[]): Allows => {
  const grants = lines.flatMap(grantOf);
  return (privilege, database, table) =>
    grants.some(
      (grant) =>
        (grant.database === undefined || (database !== undefined && grant.database.test(database))) &&
        (grant.table === undefined || grant.table === table) &&
        ['ALL', 'ALL PRIVILEGES', privilege].some((one) => grant.privileges.has(one)),
    );
};
