/** The PostgreSQL column that mirrors a MySQL one. What it fails to refuse, the rehearsal finds in MySQL itself. */
import type { ColumnInfo, ValueKind } from '@perennial/domain/delivery/migration/schema-info/rules';
import { columnOf } from '../../mysql/introspect.ts';
import { type CatalogColumn, isAddressType, kindOf } from '../../mysql/kinds.ts';
import { ident, literal } from '../../postgres/identifier.ts';
import type { MirrorColumn } from '../port.ts';

type Type = Pick<ColumnInfo, 'type' | 'kind' | 'length' | 'precision' | 'scale'> & { check?: string };

const integerBits: Readonly<Record<string, number>> = {
  tinyint: 8,
  smallint: 16,
  year: 16,
  mediumint: 24,
  int: 32,
};

const numeric = (precision: number, scale: number): Type => ({
  kind: 'decimal',
  type: `numeric(${precision},${scale})`,
  precision,
  scale,
});

export const isCounter = ({ extra }: CatalogColumn): boolean => extra.includes('auto_increment');

const integer = (column: CatalogColumn, bits: number, unsigned: boolean): Type => {
  const needed = bits + Number(unsigned);
  const limit = 2n ** BigInt(needed - 1);
  const check = `${ident(column.name)} BETWEEN ${unsigned ? 0 : -limit} AND ${limit - 1n}`;
  // An identity column cannot be numeric.
  if (needed > 64 && !isCounter(column)) return { ...numeric(20, 0), check };
  const wide = needed <= 32 ? 'integer' : 'bigint';
  return { kind: 'integer', type: needed <= 16 ? 'smallint' : wide, ...(needed % 16 !== 0 && { check }) };
};

const text = (column: CatalogColumn): Type => {
  const { labels, length } = columnOf(column);
  // Outside strict mode, an installer may have stored the empty string in any enum.
  if (labels)
    return {
      kind: 'text',
      type: 'text',
      check: `${ident(column.name)} IN (${[...labels, ''].map(literal).join(', ')})`,
    };
  return column.dataType.endsWith('char') && length
    ? { kind: 'text', type: `character varying(${length})`, length }
    : { kind: 'text', type: 'text' };
};

export const mirrorType = (column: CatalogColumn): Type => {
  const { dataType, type, precision = 1, scale } = column;
  const kind = kindOf(column);
  const fraction = /\((\d)\)/.exec(type)?.[1] ?? 0;
  switch (kind) {
    case 'integer':
      return integer(column, integerBits[dataType] ?? 64, type.includes('unsigned'));
    case 'bits':
      return precision === 1 ? { kind: 'boolean', type: 'boolean' } : integer(column, precision, true);
    case 'decimal':
    case 'float':
      // double(24,8) rounds like a decimal, and ERPs keep money in it.
      if (scale !== undefined) return numeric(precision, scale);
      return { kind, type: dataType === 'float' ? 'real' : 'double precision' };
    case 'time':
    case 'timestamp':
      return { kind, type: `${kind}(${fraction}) without time zone` };
    case 'timestamptz':
      return { kind, type: `timestamp(${fraction}) with time zone` };
    case 'date':
    case 'json':
    case 'uuid':
      return { kind, type: kind };
    default:
      return kind === 'text' || isAddressType(dataType) ? text(column) : { kind: 'bytes', type: 'bytea' };
  }
};

const defaultShapes: Partial<Record<ValueKind, RegExp>> = {
  text: /^[^\0]*$/,
  integer: /^-?\d+$/,
  decimal: /^-?[\d.]+$/,
  float: /^-?[\d.]+$/,
  boolean: /^[01]$/,
  date: /^[1-9]\d{3}-(?!00)\d\d-(?!00)\d\d$/,
  timestamp: /^[1-9]\d{3}-(?!00)\d\d-(?!00)\d\d /,
};

/** Undefined unless PostgreSQL can give the same value. MariaDB quotes constants; MySQL flags expressions. */
export const exactDefault = (column: CatalogColumn, isMariadb: boolean): string | undefined => {
  const written = column.default ?? '';
  const { kind } = mirrorType(column);
  if (written === 'uuid()' && (kind === 'text' || kind === 'uuid')) return 'gen_random_uuid()';
  if (column.extra.includes('default_generated')) return undefined;
  const bits = column.dataType === 'bit' ? /^b'([01]+)'$/.exec(written)?.[1] : undefined;
  if (bits) return literal(`${BigInt(`0b${bits}`)}`);
  const quoted = /^'([^\\]*)'$/.exec(written)?.[1]?.replaceAll("''", "'");
  if (isMariadb && kind === 'text' && quoted === undefined) return undefined;
  const value = isMariadb ? (quoted ?? written) : written;
  return defaultShapes[kind]?.test(value) ? literal(value) : undefined;
};

/** These only satisfy NOT NULL in staging. MySQL applies its own default to a column that the plan does not write. */
const placeholders: Partial<Record<ValueKind, string>> = {
  text: "''",
  bytes: "''",
  json: "'null'",
  uuid: 'gen_random_uuid()',
  date: 'now()',
  time: 'now()',
  timestamp: 'now()',
  timestamptz: 'now()',
};

export const mirrorColumn = (column: CatalogColumn, isMariadb: boolean): MirrorColumn => {
  const { name, nullable, hasDefault, generated } = columnOf(column);
  const type = mirrorType(column);
  return {
    name,
    ...type,
    nullable: nullable || generated,
    hasDefault,
    // If the plan maps a generated column, the value is compared with MySQL's result instead of being written.
    generated: false,
    ...(hasDefault &&
      !isCounter(column) && { default: exactDefault(column, isMariadb) ?? placeholders[type.kind] ?? "'0'" }),
  };
};
