/** The PostgreSQL type and default of a MySQL column. */

import { digitsOf, integerRange } from '@perennial/domain/delivery/migration/check/numbers';
import { maxNameBytes } from '@perennial/domain/delivery/migration/schema-info/table-name';
import { sqlText } from '@perennial/domain/delivery/migration/target/names';
import type { Note } from '@perennial/domain/delivery/migration/target/rules';
import { arrayText } from '@perennial/domain/delivery/migration/value/array';
import { labelsOf } from '@perennial/domain/delivery/migration/value/conversion';
import { isAscii, repaired } from '../encoding/codec.ts';
import { type CatalogColumn, isAddressType, kindOf } from '../mysql/kinds.ts';
import type { Declare } from './mysql-collation.ts';
import { translate } from './mysql-expression.ts';
import type { MysqlColumn } from './mysql-table.ts';

export type ColumnUse = {
  /** It holds values that the usual type would refuse. */
  hasOutliers: boolean;
  /** It is on either side of a foreign key, or in the primary key. */
  isKey: boolean;
  /** It is an AUTO_INCREMENT column or refers to one. */
  isCounter: boolean;
  /** It is generated, or a check or a generated column reads it. */
  isOperand: boolean;
  /** Declares an enum type and returns its SQL name. */
  enumOf: (labels: string[]) => string;
};

type Mapped = { type: string; note?: Note['kind']; losesZeros?: true };

/** Signed and unsigned. */
const integers: Readonly<Record<string, [string, string]>> = {
  tinyint: ['smallint', 'smallint'],
  year: ['smallint', 'smallint'],
  smallint: ['smallint', 'integer'],
  mediumint: ['integer', 'integer'],
  int: ['integer', 'bigint'],
  bigint: ['bigint', 'numeric(20,0)'],
};

/** The catalog shows `?` for characters beyond three bytes, so such a label cannot be trusted. */
const isLabel = (label: string): boolean => Buffer.byteLength(label) <= maxNameBytes && !label.includes('?');

const labelled = (
  { dataType, type, encoding }: MysqlColumn,
  { hasOutliers, isKey, enumOf }: ColumnUse,
): Mapped => {
  // Outside strict mode MySQL stores an unknown value as the empty string.
  const labels = [...new Set([...(hasOutliers ? [''] : []), ...labelsOf(type)])];
  const array = dataType === 'set' ? '[]' : '';
  if (isKey) return { type: 'text', note: 'labelsAsText' };
  return labels.every(isLabel) && (encoding === undefined || isAscii(type))
    ? { type: enumOf(labels) + array }
    : { type: `text${array}`, note: 'labelsAsText' };
};

/** The width to which ZEROFILL pads an integer. */
export const zerofillWidth = ({ type }: CatalogColumn): number | undefined =>
  Number(/^\w*int\((\d+)\) unsigned zerofill$/.exec(type)?.[1]) || undefined;

/** A padded integer that nothing counts, joins or computes with is a code, such as a GTIN, and keeps its zeros as text. */
export const typeOf = (column: MysqlColumn, use: ColumnUse): Mapped => {
  const width = zerofillWidth(column);
  if (!column.type.endsWith(' zerofill') || width === 1) return plainTypeOf(column, use);
  if (width === undefined || use.isKey || use.isCounter || use.isOperand)
    return { ...plainTypeOf(column, use), losesZeros: true };
  const digits = digitsOf(integerRange({ type: column.type, unsigned: true }));
  return { type: `varchar(${Math.max(width, digits)})`, note: 'zerosKept' };
};

const plainTypeOf = (column: MysqlColumn, use: ColumnUse): Mapped => {
  const { dataType, type, length, precision, scale, checkedJson } = column;
  const fraction = /\((\d)\)/.exec(type)?.[1] ?? 0;
  const isUnsigned = / unsigned\b/.test(type);
  if (dataType === 'enum' || dataType === 'set') return labelled(column, use);
  switch (kindOf(column)) {
    case 'integer':
      if (
        type.startsWith('tinyint(1)') &&
        !/^(-|[2-9]|1\d)/.test(column.default ?? '') &&
        !use.hasOutliers &&
        !use.isKey &&
        !use.isCounter
      )
        return { type: 'boolean', note: 'boolean' };
      if (dataType === 'bigint' && isUnsigned && use.isCounter) return { type: 'bigint', note: 'signed' };
      return { type: integers[dataType]?.[Number(isUnsigned)] ?? 'bigint' };
    case 'decimal':
      return { type: `numeric(${precision},${scale})` };
    case 'float':
      return { type: dataType === 'float' ? 'real' : 'double precision' };
    case 'time':
      return use.hasOutliers ? { type: 'interval', note: 'interval' } : { type: `time(${fraction})` };
    case 'timestamp':
      return { type: `timestamp(${fraction})` };
    case 'timestamptz':
      return { type: `timestamptz(${fraction})` };
    case 'text':
      // MySQL strips the padding of char(n), which PostgreSQL would add.
      return { type: dataType.endsWith('char') ? `varchar(${Math.max(1, length ?? 1)})` : 'text' };
    case 'bits':
      return { type: precision === 1 && !use.isKey ? 'boolean' : `bit(${precision})` };
    case 'json':
      // MariaDB keeps the text as it was written, MySQL normalizes it.
      return { type: checkedJson ? 'json' : 'jsonb' };
    case 'bytes':
      return { type: 'bytea' };
    case 'other':
      if (isAddressType(dataType)) return { type: 'inet' };
      return dataType === 'point' && !use.hasOutliers
        ? { type: 'point' }
        : { type: 'bytea', note: 'geometry' };
    default:
      return { type: dataType };
  }
};

const literalOf = (value: string, column: CatalogColumn, type: string): string | undefined => {
  const bits = /^b'([01]+)'$/.exec(value)?.[1];
  if (type === 'boolean') return { 0: 'false', 1: 'true' }[bits ?? value];
  if (bits !== undefined && column.dataType === 'bit')
    return `B'${bits.padStart(column.precision ?? 1, '0')}'`;
  if (type.endsWith('[]')) return sqlText(arrayText(value === '' ? [] : value.split(',')));
  if (type.startsWith('timestamptz')) return sqlText(`${value}+00`);
  const isNumber = /^(integer|decimal|float)$/.test(kindOf(column)) && !type.startsWith('varchar');
  if (isNumber && /^-?[\d.]+$/.test(value)) return value;
  return value.includes('\0') ? undefined : sqlText(value);
};

export const hasZeroDefault = (column: CatalogColumn): boolean =>
  /^(date|timestamp)/.test(kindOf(column)) && /^'?0000-00-00/.test(column.default ?? '');

/** Undefined if there is none, or it cannot be translated. */
export const defaultOf = (column: MysqlColumn, type: string, declare: Declare): string | undefined => {
  const { exactDefault, encoding } = column;
  if (exactDefault === undefined) return undefined;
  if ('constant' in exactDefault) return literalOf(repaired(exactDefault.constant, encoding), column, type);
  const { expression } = exactDefault;
  if (/^(current_timestamp|now)(\(\d?\))?$/i.test(expression)) {
    if (type === 'date') return 'CURRENT_DATE';
    if (type.startsWith('timestamp'))
      return type.startsWith('timestamptz') ? 'CURRENT_TIMESTAMP' : 'LOCALTIMESTAMP';
  }
  return translate(expression, type, { from: [], to: [], declare, owner: column });
};
