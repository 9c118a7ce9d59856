/**
 * Translates the defaults, checks and index filters of SQL Server, in the normalised form that its catalogue stores. No server is
 * there to compare results with, so only forms whose meaning is certain are translated. The others return undefined.
 */
import { sqlName, sqlText } from '@perennial/domain/delivery/migration/target/names';
import type { ColumnDefinition } from '@perennial/domain/delivery/migration/target/rules';

const functions = new Map([
  ['getdate()', 'LOCALTIMESTAMP'],
  ['sysdatetime()', 'LOCALTIMESTAMP'],
  ['getutcdate()', "(now() AT TIME ZONE 'UTC')"],
  ['sysutcdatetime()', "(now() AT TIME ZONE 'UTC')"],
  ['sysdatetimeoffset()', 'now()'],
  ['newid()', 'gen_random_uuid()'],
  ['newsequentialid()', 'gen_random_uuid()'],
]);

const isText = (type: string): boolean => /^(char|varchar|text)/.test(type);
const isTime = (type: string): boolean => /^(date|timestamp\()/.test(type);
const isNumber = (text: string): boolean => /^-?\d+(\.\d*)?$/.test(text);
const isIsoDate = (text: string): boolean => /^\d{4}-?\d\d-?\d\d([ T][\d:.]+)?$/.test(text);

const stringOf = (literal: string): string | undefined =>
  /^N?'((?:[^']|'')*)'$/.exec(literal)?.[1]?.replaceAll("''", "'");

export const withoutParentheses = (sql: string): string => {
  let inner = sql.trim();
  while (inner.startsWith('(') && inner.endsWith(')')) inner = inner.slice(1, -1).trim();
  return inner;
};

/** `type` is the column's in PostgreSQL. */
export const translateDefault = (sql: string, type: string): string | undefined => {
  const inner = withoutParentheses(sql);
  if (/^null$/i.test(inner)) return 'NULL';
  const call = functions.get(inner.toLowerCase());
  if (call) return isTime(type) || type === 'uuid' || call === 'now()' ? call : undefined;
  const value = isNumber(inner) ? inner : stringOf(inner);
  if (value === undefined) return undefined;
  if (isText(type) || type === 'uuid' || (isTime(type) && isIsoDate(value))) return sqlText(value);
  if (!isNumber(value)) return undefined;
  if (type === 'boolean') return String(Number(value) !== 0);
  // SQL Server truncates where PostgreSQL would round.
  if (type.includes('int')) return value.replace(/\..*/, '');
  return /^(numeric|real|double)/.test(type) ? value : undefined;
};

/** Character classes are kept only if they list letters and digits. */
const likeAsRegex = (pattern: string): string | undefined => {
  const parts = (pattern.match(/\[\^?[A-Za-z\d-]+\]|./gsu) ?? []).map((part) => {
    if (part === '%') return '.*';
    if (part === '_') return '.';
    return /^[\\^$.*+?(){}|\]]$/.test(part) ? `\\${part}` : part;
  });
  return parts.includes('[') ? undefined : `^${parts.join('')} *$`;
};

const identifier = String.raw`\[(?:[^\]]|\]\])+\]`;
const tokens = new RegExp(
  String.raw`(${identifier})\s*(like|[<>=]{1,2})\s*(N?'(?:[^']|'')*')|${identifier}(?: IS\b)?|\w+\(\)|[\w.]+|[<>=]+|\S`,
  'gi',
);
const unchanged = /^(and|or|not|null|in|[<>]=?|<>|[=(),*+-]|\d+(\.\d*)?)$/i;

export type CheckedColumn = ColumnDefinition & { ignoresCase: boolean };

/** SQL Server ignores trailing spaces, and by default case. The order of texts depends on its collation. */
const compareWithText = (column: CheckedColumn, operator: string, value: string): string | undefined => {
  const name = sqlName(column.name);
  if (isTime(column.type) && isIsoDate(value)) return `${name} ${operator} ${sqlText(value)}`;
  if (!isText(column.type)) return undefined;
  if (operator.toLowerCase() === 'like') {
    const regex = likeAsRegex(value);
    return regex && `${name} ${column.ignoresCase ? '~*' : '~'} ${sqlText(regex)}`;
  }
  if (operator !== '=' && operator !== '<>') return undefined;
  const sides = [`rtrim(${name})`, sqlText(value.replace(/ +$/, ''))];
  return sides.map((side) => (column.ignoresCase ? `upper(${side})` : side)).join(` ${operator} `);
};

export const translateCondition = (sql: string, columns: readonly CheckedColumn[]): string | undefined => {
  const columnOf = (token: string): CheckedColumn | undefined => {
    const name = token.slice(1, token.lastIndexOf(']')).replaceAll(']]', ']');
    return columns.find(({ source }) => source === name);
  };
  const parts = [...sql.matchAll(tokens)].map(([token, compared, operator = '', literal = '']) => {
    if (!token.startsWith('[')) return unchanged.test(token) ? token : functions.get(token.toLowerCase());
    const column = columnOf(compared ?? token);
    if (!column) return undefined;
    if (compared) return compareWithText(column, operator, stringOf(literal) ?? '');
    if (!token.endsWith(']')) return `${sqlName(column.name)} IS`;
    return isText(column.type)
      ? undefined
      : sqlName(column.name) + (column.type === 'boolean' ? '::int' : '');
  });
  if (parts.length === 0 || parts.includes(undefined)) return undefined;
  return parts
    .map((part, i) => (i === 0 || part === ')' || parts[i - 1] === '(' ? part : ` ${part}`))
    .join('');
};
