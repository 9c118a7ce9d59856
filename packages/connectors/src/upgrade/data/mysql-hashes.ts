/** How MySQL hashes a row's values. */
import type { Method } from '@perennial/domain/delivery/upgrade/data/schema';
import { type Column, modulus, type RowHashes } from './catalogue.ts';

type ColumnType = { type: string; charset: string | null | undefined; length: number };

type Hashing = {
  textOf: (column: string, type: ColumnType) => Pick<Column, 'value' | 'rounded'>;
  hashes: (columns: readonly Column[], key: readonly Column[]) => Pick<RowHashes, 'id' | 'spread' | 'cells'>;
};

/** Only for comparing with a stored reading of this method. */
const md5: Hashing = {
  textOf: (column, { charset }) => ({
    value: `MD5(${charset ? `CONVERT(${column} USING utf8mb4)` : column})`,
  }),
  hashes: (columns, key) => {
    const seed = ["''", ...key.map(({ value }) => `COALESCE(${value}, '-')`)].join(', ');
    const id = `MD5(CONCAT(${seed}))`;
    const hashOf = ({ name, value }: Column): string => {
      if (name === key[0]?.name) return id;
      return key.some((one) => one.name === name) ? value : `MD5(CONCAT(${seed}, ${value}))`;
    };
    const cells = columns.map((one) => `CAST(CONV(LEFT(${hashOf(one)}, 15), 16, 10) AS UNSIGNED)`);
    return { id, spread: `CRC32(${id})`, cells };
  },
};

const binary = (value: string): string => `CAST(${value} AS BINARY)`;

/** MySQL 8 refuses to quote bytes that are not UTF-8, but any bytes are valid latin1. */
const delimited = (bytes: string): string => `QUOTE(CONVERT(${bytes} USING latin1))`;

/** Text is compared as UTF-8, so that converting a table changes nothing, unless the conversion would lose bytes. */
const bytesOf = (column: string, charset: ColumnType['charset']): string => {
  if (!charset || /^(?:utf8|binary)/.test(charset)) return binary(column);
  const text = `CONVERT(${column} USING utf8mb4)`;
  return `IF(${binary(`CONVERT(${text} USING ${charset})`)} = ${binary(column)}, ${binary(text)}, ${binary(column)})`;
};

/** Longer values are hashed first, because CONCAT and CAST return NULL beyond max_allowed_packet. */
const longValue = 1_000;
const shortType =
  /^(?:(?:tiny|small|medium|big)?int|decimal|double|date|time|datetime|timestamp|year|(?:var)?(?:char|binary))$/;

/**
 * Several times faster than SHA2. One CRC has only 32 bits, and its sums can cancel when two rows swap values. The
 * product with the CRC of the reversed value has neither fault.
 */
const hashOf = (seed: string, value: string): string =>
  `(CRC32(CONCAT(${seed}, ${value})) * (CRC32(REVERSE(${value})) | 1)) & ${modulus - 1}`;

const exact: Hashing = {
  textOf: (column, { type, charset, length }) => {
    // The server prints six digits of a FLOAT, and all of a DOUBLE.
    if (type === 'float') return { value: binary(`${column} + 0e0`), rounded: binary(column) };
    if (type === 'bit') return { value: binary(`${column} + 0`) };
    const bytes = bytesOf(column, charset);
    if (shortType.test(type) && length <= longValue) return { value: bytes };
    const digest = `SHA2(${bytes === binary(column) ? column : `COALESCE(${bytes}, ${column})`}, 256)`;
    return { value: `IF(CHAR_LENGTH(${column}) > ${longValue}, UNHEX(${digest}), ${bytes})` };
  },
  hashes: (columns, key) => {
    const seed = key.map(({ value, rounded }) => delimited(rounded ?? value)).join(', ') || "''";
    const cells = columns.map(({ name, value, rounded }) => {
      // The first key column covers the whole key, so the others need not repeat it.
      if (name === key[0]?.name) return hashOf(rounded ? delimited(value) : "'-'", `CONCAT(${seed})`);
      return hashOf(key.some((one) => one.name === name) && !rounded ? "'-'" : seed, value);
    });
    return { id: `LEFT(SHA2(CONCAT(${seed}), 256), 16)`, spread: `CRC32(CONCAT(${seed}))`, cells };
  },
};

export const mysqlMethods: Record<Method, Hashing> = { 1: md5, 2: exact };
