/** How a field of a batch is written to MySQL, read from it, and compared. */
import { ident } from '../../mysql/identifier.ts';
import type { CatalogColumn } from '../../mysql/kinds.ts';
import { unescapeText } from '../../postgres/copy-text/decode.ts';
import { mirrorType } from './mirror-column.ts';

export const nullField = '\\N';

/** `name`: the SQL that refers to the column. */
export const valueSql = (column: CatalogColumn, name: string): string => {
  const { kind } = mirrorType(column);
  if (kind === 'bytes') return `LOWER(HEX(${name}))`;
  // A FLOAT prints only six digits.
  if (kind === 'float') return `${name} + 0e0`;
  return column.dataType === 'bit' || column.dataType === 'year' || column.type.endsWith('zerofill')
    ? `${name} + 0`
    : name;
};

export const selectSql = (column: CatalogColumn): string => valueSql(column, ident(column.name));

const special = /['\\]/;
const plainNumber = /^-?\d[\d.]*(e[-+]?\d+)?$/;

/** Safe because the session fixes both its character set and its SQL mode. */
export const quoted = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`;

const textSql = (field: string): string => (special.test(field) ? quoted(unescapeText(field)) : `'${field}'`);

/** For conditions on keys. Numbers are not quoted, which would compare them as floats. */
export const literalOf = (column: CatalogColumn): ((field: string) => string) => {
  const { kind } = mirrorType(column);
  if (kind === 'bytes') return (field) => `x${textSql(field)}`;
  if (['integer', 'decimal', 'float', 'boolean'].includes(kind))
    return (field) => (plainNumber.test(field) ? field : textSql(field));
  return textSql;
};

/** The sign and significant digits, which a JavaScript number may lose. */
const digitsOf = (number: string): string => number.replace(/e.*|[-.]/gi, '').replace(/^0+|0+$/g, '');

/** MySQL reorders keys and reprints numbers. */
const normalJson = (field: string): string =>
  JSON.stringify(
    JSON.parse(unescapeText(field), (_, value: unknown, context?: { source?: string }) => {
      if (typeof value === 'number') return `number ${value} ${digitsOf(context?.source ?? '')}`;
      if (typeof value === 'string') return `text ${value}`;
      if (value === null || typeof value !== 'object' || Array.isArray(value)) return value;
      return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
    }),
  );

/** Gives equal values the same text. Undefined where both servers print them alike. */
export const normalOf = (column: CatalogColumn): ((field: string) => string) | undefined => {
  const { kind, type } = mirrorType(column);
  if (type === 'real') return (field) => `${Math.fround(Number(field))}`;
  if (column.dataType === 'double') return (field) => `${Number(field)}`;
  if (column.dataType === 'json') return normalJson;
  if (column.dataType === 'set') return (field) => field.split(',').sort().join();
  return kind.startsWith('time')
    ? (field) => (field.includes('.') ? field.replace(/\.?0*$/, '') : field)
    : undefined;
};
