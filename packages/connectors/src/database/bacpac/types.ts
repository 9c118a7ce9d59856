/** For each SQL Server type: how the export stores it, and which PostgreSQL type holds it. */
import type { ColumnInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import * as values from './values.ts';

export type DeclaredType = {
  name: string;
  nullable: boolean;
  /** Undefined for `max`. */
  length: number | undefined;
  precision: number | undefined;
  scale: number | undefined;
};

export type StoredType = {
  /** Bytes of the length that precedes a value. A length of -1 is NULL. */
  prefix: 0 | 1 | 2 | 4 | 8;
  /** Bytes of every value, if they are all the same. */
  size?: number;
  /** Absent if values can only be skipped. */
  decode?: values.Decode;
  postgres: string;
  info: Pick<ColumnInfo, 'type' | 'kind' | 'length' | 'precision' | 'scale' | 'unsigned'>;
};

type Define = (declared: DeclaredType) => StoredType;

const fixed =
  (size: number, postgres: string, decode: values.Decode, info: Partial<StoredType['info']>): Define =>
  ({ name, nullable }) => ({
    prefix: nullable || ['bit', 'uniqueidentifier'].includes(name) ? 1 : 0,
    size,
    decode,
    postgres,
    info: { type: name, kind: 'other', ...info },
  });

const integer = (size: number, postgres: string): Define =>
  fixed(size, postgres, (bytes) => String(bytes.readIntLE(0, size)), { kind: 'integer' });

const decimal: Define = ({ name, precision = 18, scale = 0 }) => ({
  prefix: 1,
  size: 19,
  decode: values.decimal,
  postgres: `numeric(${precision},${scale})`,
  info: { type: `${name}(${precision},${scale})`, kind: 'decimal', precision, scale },
});

/** Described as a decimal, because the checks take `money` to be PostgreSQL's type. */
const money = (size: number, precision: number, decode: values.Decode): Define =>
  fixed(size, `numeric(${precision},4)`, decode, {
    type: `decimal(${precision},4)`,
    kind: 'decimal',
    precision,
    scale: 4,
  });

/** The model omits a scale of 0, but may also omit the default of 7. The larger one loses nothing. */
const fractional =
  (size: number, kind: 'time' | 'timestamp' | 'timestamptz', decode: values.Decode): Define =>
  (declared) => {
    const { name, scale = 7 } = declared;
    return fixed(size, `${kind}(${Math.min(scale, 6)})`, decode, { type: `${name}(${scale})`, kind })(
      declared,
    );
  };

const text =
  (postgres: 'char' | 'varchar'): Define =>
  ({ name, length, nullable }) => {
    if (length === undefined) return largeText(8)({ name: `${name}(max)` });
    return {
      // Unlike bcp, the export writes no length before a `char` that is never NULL.
      ...(name === 'char' && !nullable ? { prefix: 0, size: 2 * length } : { prefix: 2 }),
      decode: values.text,
      postgres: `${postgres}(${length})`,
      info: { type: `${name}(${length})`, kind: 'text', length },
    };
  };

const largeText =
  (prefix: 4 | 8, decode = values.text) =>
  ({ name }: { name: string }): StoredType => ({
    prefix,
    decode,
    postgres: 'text',
    info: { type: name, kind: 'text' },
  });

const bytes =
  (prefix: 2 | 4 | 8): Define =>
  ({ name }) => ({ prefix, decode: values.binary, postgres: 'bytea', info: { type: name, kind: 'bytes' } });

const real = fixed(4, 'real', values.real, { type: 'real', kind: 'float' });
const double = fixed(8, 'double precision', (value) => String(value.readDoubleLE()), {
  type: 'float(53)',
  kind: 'float',
});

const types: Record<string, Define> = {
  bit: fixed(1, 'boolean', ([value]) => (value ? 't' : 'f'), { type: 'boolean', kind: 'boolean' }),
  tinyint: fixed(1, 'smallint', ([value]) => String(value), { kind: 'integer', unsigned: true }),
  smallint: integer(2, 'smallint'),
  int: integer(4, 'integer'),
  bigint: fixed(8, 'bigint', (value) => String(value.readBigInt64LE()), { kind: 'integer' }),
  decimal,
  numeric: decimal,
  money: money(8, 19, values.money),
  smallmoney: money(4, 10, values.smallMoney),
  real,
  float: (declared) => ((declared.precision ?? 53) <= 24 ? real : double)(declared),
  date: fixed(3, 'date', values.date, { kind: 'date' }),
  datetime: fixed(8, 'timestamp(3)', values.datetime, { type: 'datetime(3)', kind: 'timestamp' }),
  smalldatetime: fixed(4, 'timestamp(0)', values.smallDatetime, {
    type: 'smalldatetime(0)',
    kind: 'timestamp',
  }),
  time: fractional(5, 'time', values.time),
  datetime2: fractional(8, 'timestamp', values.datetime2),
  datetimeoffset: fractional(10, 'timestamptz', values.datetimeOffset),
  uniqueidentifier: fixed(16, 'uuid', values.guid, { kind: 'uuid' }),
  char: text('char'),
  nchar: text('char'),
  varchar: text('varchar'),
  nvarchar: text('varchar'),
  sysname: (declared) => text('varchar')({ ...declared, name: 'nvarchar', length: 128 }),
  text: largeText(4),
  ntext: largeText(4),
  xml: largeText(8, values.xml),
  binary: bytes(2),
  varbinary: (declared) => bytes(declared.length === undefined ? 8 : 2)(declared),
  image: bytes(4),
  rowversion: bytes(2),
  timestamp: (declared) => bytes(2)({ ...declared, name: 'rowversion' }),
  hierarchyid: bytes(8),
  geography: bytes(8),
  geometry: bytes(8),
  sql_variant: ({ name }) => ({ prefix: 4, postgres: 'text', info: { type: name, kind: 'other' } }),
};

/** Undefined for an unknown type. No row of its table can be read, since the end of such a value is unknown. */
export const storedType = (declared: DeclaredType): StoredType | undefined =>
  Object.hasOwn(types, declared.name) ? types[declared.name]?.(declared) : undefined;
