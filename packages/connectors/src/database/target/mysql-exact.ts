/** Recovers the defaults and expressions that information_schema garbles, rounds or cuts off. */

import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import { isPermanentError } from '../is-permanent-error.ts';
import { ident, qualified } from '../mysql/identifier.ts';
import { type CatalogColumn, kindOf } from '../mysql/kinds.ts';
import { type MysqlSession, textRows } from '../mysql/session.ts';
import type { MysqlColumn, MysqlTable } from './mysql-table.ts';
import { isString, stringOf, tokensOf, ungarbled } from './mysql-tokens.ts';

/** Stands for an expression that could not be recovered. It can be neither translated nor evaluated. */
const unreadable = '?';

const rowsUnlessDenied = (client: MysqlSession, sql: string): Promise<(string | null)[][]> =>
  textRows(client, sql).catch((error: unknown) => {
    if (isPermanentError(error)) return [];
    throw error;
  });

/** The lines of SHOW CREATE TABLE that define a column or a check. */
const definitionOf = async (
  client: MysqlSession,
  { database, name }: MysqlTable,
  owner: string,
): Promise<string> => {
  const [row] = await rowsUnlessDenied(client, `SHOW CREATE TABLE ${qualified(database, name)}`);
  return (row?.[1] ?? '')
    .split('\n')
    .filter((line) => line.replace(/^\s*(CONSTRAINT )?/, '').startsWith(ident(owner)))
    .join('\n');
};

/** MySQL prints a default in hexadecimal where text would lose something. */
const constantIn = (definition: string, column: CatalogColumn): string | undefined => {
  const tokens = tokensOf(definition);
  const token = tokens[tokens.indexOf('DEFAULT') + 1] ?? '';
  const isHex = token.startsWith('0x');
  if (!isHex && !isString(token)) return undefined;
  const bytes = isHex ? Buffer.from(token.slice(2), 'hex') : Buffer.from(stringOf(token) ?? '');
  if (kindOf(column) === 'bytes') return `\\x${bytes.toString('hex')}`;
  return !isHex || column.charset === 'utf8mb4' ? bytes.toString() : undefined;
};

/** MariaDB lists a four-byte character as `????`, but SHOW CREATE TABLE has it. `owner` names a column or a check. */
const exactExpression = async (
  client: MysqlSession,
  table: MysqlTable,
  owner: string,
  listed: string,
): Promise<string> => {
  if (!table.isMariadb) return ungarbled(listed);
  if (!listed.includes('????')) return listed;
  const parts = listed.split('????').map(escapeRegExp);
  return (
    new RegExp(parts.join('(?:\\?{4}|[\\u{10000}-\\u{10ffff}])'), 'u').exec(
      await definitionOf(client, table, owner),
    )?.[0] ?? unreadable
  );
};

/** SQL for a constant default that the catalog may not list exactly. */
const exactConstantSql = (column: CatalogColumn, listed: string): string | undefined => {
  const value = `DEFAULT(${ident(column.name)})`;
  if (column.dataType === 'float') return /^-?0$/.test(listed) ? undefined : `${value} + 0e0`;
  if (kindOf(column) === 'bytes') return `CONCAT('\\\\x', LOWER(HEX(${value})))`;
  return listed.includes('?') ? `CONVERT(${value} USING utf8mb4)` : undefined;
};

/** MariaDB lists a default as SQL. MySQL lists the bare value, and marks expressions. */
const listedConstant = (column: CatalogColumn, listed: string, isMariadb: boolean): string | undefined => {
  if (/^(timestamp|datetime)$/.test(column.dataType) && /^current_timestamp/i.test(listed)) return undefined;
  if (!isMariadb) return column.extra.includes('default_generated') ? undefined : listed;
  if (/^(-?[\d.]+(e[-+]?\d+)?|[bx]'\w*')$/i.test(listed)) return listed;
  return isString(listed) && tokensOf(listed).length === 1 ? stringOf(listed) : undefined;
};

const exactDefault = async (
  client: MysqlSession,
  table: MysqlTable,
  column: CatalogColumn,
): Promise<MysqlColumn['exactDefault']> => {
  const listed = column.default;
  if (listed === null || (table.isMariadb && listed === 'NULL')) return undefined;
  const constant = listedConstant(column, listed, table.isMariadb);
  if (constant === undefined)
    return { expression: await exactExpression(client, table, column.name, listed) };
  const sql = exactConstantSql(column, constant);
  if (sql === undefined) return { constant };
  const firstRow = `SELECT ${ident(column.name)} FROM ${qualified(table.database, table.name)} LIMIT 1`;
  const [row] = await rowsUnlessDenied(
    client,
    `SELECT ${sql} FROM (SELECT 1 AS perennial) o LEFT JOIN (${firstRow}) t ON TRUE`,
  );
  // MySQL returns NULL for a NOT NULL column of an empty table.
  const exact =
    row?.[0] ??
    (table.isMariadb ? undefined : constantIn(await definitionOf(client, table, column.name), column));
  return exact === undefined ? { expression: unreadable } : { constant: exact };
};

/** Updates `table` in place. */
export const recoverDefinitions = async (client: MysqlSession, table: MysqlTable): Promise<void> => {
  for (const column of table.columns) {
    column.generation = await exactExpression(client, table, column.name, column.generation);
    column.exactDefault = await exactDefault(client, table, column);
  }
  for (const check of table.checks)
    check.clause = await exactExpression(client, table, check.name, check.clause);
};
