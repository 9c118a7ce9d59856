/** SQL for logging MySQL keys in triggers and looking rows up by them, in the source reader's text format. */

import { explained } from '@perennial/domain/delivery/migration/message';
import type { TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import { msg } from '@perennial/messages/message';
import { catalogColumns } from '../../mysql/catalog.ts';
import { ident, literal } from '../../mysql/identifier.ts';
import { keyColumn } from '../../mysql/key-column.ts';
import { type CatalogColumn, isAddressType, kindOf } from '../../mysql/kinds.ts';
import { ownBytes } from '../../mysql/own-bytes.ts';
import { endSession, openSession } from '../../mysql/session.ts';
import type { ReadSpec } from '../../ports.ts';
import { Unwritable } from '../../text-encoder.ts';
import { CannotFollow, type CapturedTable } from '../ports.ts';
import type { Dialect } from '../rows-by-key.ts';

export type LoggedColumn = {
  /** The value in a trigger's row, as text; `row` is NEW or OLD. */
  note: (row: 'NEW' | 'OLD') => string;
  literal: (value: string) => string;
};

const number = /^-?\d+(\.\d+)?$/;

const numberIn = (name: string, value: string): string => {
  if (!number.test(value))
    throw new RangeError(`${JSON.stringify(value)} is no number to look ${name} up by`);
  return value;
};

/**
 * Literals match the column's type so that its index is used. MySQL compares a string with a number as
 * floats.
 */
export const loggedColumn = (column: CatalogColumn): LoggedColumn => {
  const { table, name, type, precision } = column;
  const of = (row: 'NEW' | 'OLD'): string => `${row}.${ident(name)}`;
  const plain = (row: 'NEW' | 'OLD'): string => `CONVERT(${of(row)} USING utf8mb4)`;
  switch (kindOf(column)) {
    case 'integer':
    case 'decimal':
      return { note: plain, literal: (value) => numberIn(name, value) };
    case 'text':
    case 'date':
    case 'time':
    case 'timestamp':
    case 'uuid':
      return { note: plain, literal };
    case 'timestamptz':
      // The trigger runs in the writer's time zone, where a local time can be ambiguous. Rows are read in UTC.
      return {
        note: (row) =>
          `IF(UNIX_TIMESTAMP(${of(row)}) > 0, CONCAT(TIMESTAMP'1970-01-01 00:00:00' + INTERVAL UNIX_TIMESTAMP(${of(row)}) SECOND, '+00'), ${plain(row)})`,
        literal: (value) =>
          value.endsWith('+00')
            ? `CONVERT_TZ(${literal(value.slice(0, -3))}, '+00:00', @@session.time_zone)`
            : literal(value),
      };
    case 'bits':
      return {
        note: (row) => `LPAD(BIN(${of(row)} + 0), ${precision ?? 1}, '0')`,
        literal: (value) => `${BigInt(`0b${value}`)}`,
      };
    case 'bytes':
      return {
        note: (row) => `CONCAT('\\\\x', LOWER(HEX(${of(row)})))`,
        literal: keyColumn({ ...column, nullable: false }).literal,
      };
    case 'float': {
      // A FLOAT is printed with six digits and compared as a DOUBLE.
      const stored = column.dataType === 'float' ? Math.fround : Number;
      return {
        note: (row) => `CONVERT(${of(row)} + 0e0 USING utf8mb4)`,
        literal: (value) => stored(Number(value)).toExponential(),
      };
    }
    default:
      if (isAddressType(column.dataType)) return { note: plain, literal };
      throw new CannotFollow(explained('capture.keyType', { table, column: name, type }));
  }
};

/** Returns a table's key columns. Throws if the key is unsuitable for capture. */
export const loggedKey = (
  columns: readonly CatalogColumn[],
  { table, key }: CapturedTable,
): readonly LoggedColumn[] => {
  if (key.length === 0) throw new CannotFollow(explained('capture.noKey', { table }));
  const own = columns.filter((column) => column.table === table);
  if (own.length === 0) throw new CannotFollow(msg('capture.noTable', { table }));
  return key.map((name) => {
    const column = own.find((c) => c.name === name);
    if (column === undefined) throw new CannotFollow(msg('capture.noColumn', { table, column: name }));
    return loggedColumn(column);
  });
};

/** Reads the catalog once. A key that cannot be looked up fails its own table only. */
export const mysqlDialect = async (
  connectionString: string,
  schema?: string,
  settings: TextSettings = {},
): Promise<Dialect> => {
  const { client, address } = await openSession(connectionString);
  try {
    const columns = Map.groupBy(
      await catalogColumns(client, schema ?? address.database ?? ''),
      ({ table }) => table,
    );
    return {
      // Uses OR: an IN list of rows is coerced to one type, which loses precision on large numbers.
      anyOf: ({ table, key }: ReadSpec, rows): string => {
        const noted = loggedKey(columns.get(table) ?? [], { table, key });
        const own = key.map((name) => columns.get(table)?.find((column) => column.name === name));
        const encoded = (column: CatalogColumn | undefined, text = ''): string | undefined => {
          try {
            return column && ownBytes(column, text, settings);
          } catch (error) {
            // No row has a key that its encoding cannot hold.
            if (error instanceof Unwritable) return 'NULL';
            throw error;
          }
        };
        const one = (values: readonly string[]): string =>
          noted
            .map(
              (column, i) =>
                `${ident(key[i] ?? '')} = ${encoded(own[i], values[i]) ?? column.literal(values[i] ?? '')}`,
            )
            .join(' AND ');
        return rows.map((values) => `(${one(values)})`).join(' OR ');
      },
    };
  } finally {
    await endSession(client);
  }
};
