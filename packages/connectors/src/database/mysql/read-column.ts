/** Selects a column and decodes it losslessly, to text or raw bytes. */

import { TextDecoder } from 'node:util';
import type { ColumnEncoding } from '@perennial/domain/delivery/migration/plan/rules';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { columnDecoder } from '../encoding/codec.ts';
import { floatText } from '../float-text.ts';
import { decoderOf, type StrictDecoder } from '../text-decoder.ts';
import { inUtc } from './as-client.ts';
import { ident } from './identifier.ts';
import { type CatalogColumn, isAddressType, kindOf } from './kinds.ts';
import type { FieldReader } from './row-block.ts';

export type ReadColumn = { select: string; read: FieldReader<Field> };

const ascii: FieldReader<Field> = (_, start, end, text) => text.slice(start, end);

const raw: FieldReader<Field> = (bytes, start, end) => ({
  bytes: Uint8Array.from(bytes.subarray(start, end)),
  undecodable: false,
});

const beyondAscii = /[\x80-\xff]/;

const text =
  (decoder: StrictDecoder): FieldReader<Field> =>
  (bytes, start, end, all) => {
    const plain = all.slice(start, end);
    if (!beyondAscii.test(plain)) return plain;
    try {
      return decoder.decode(bytes.subarray(start, end));
    } catch {
      return { bytes: Uint8Array.from(bytes.subarray(start, end)), undecodable: true };
    }
  };

const utf8 = text(decoderOf('utf-8'));

/** Whether the reader returns a field's bytes as they are, taken as UTF-8. */
export const isVerbatim = (read: FieldReader<Field>): boolean => read === ascii || read === utf8;

/** Big-endian bytes, as many bits as the column has. */
const bits =
  (width: number): FieldReader<Field> =>
  (bytes, start, end) =>
    BigInt(`0x${bytes.toString('hex', start, end) || '0'}`)
      .toString(2)
      .padStart(width, '0');

/** The server prints only six digits of a FLOAT, so it is selected as a DOUBLE and shortened here. */
const float: FieldReader<Field> = (bytes, start, end) =>
  floatText(Number(bytes.toString('latin1', start, end)));

/** It is selected in UTC. A zero date is no instant and stays as it is. */
const instant: FieldReader<Field> = (_, start, end, text) => {
  const value = text.slice(start, end);
  return value.startsWith('0000-00-00') ? value : `${value}+00`;
};

const unicode = new Set(['utf8', 'utf8mb3', 'utf8mb4']);
const chinese = new Set(['gbk', 'gb2312', 'gb18030']);
const decodable: Readonly<Record<string, string>> = {
  big5: 'big5',
  sjis: 'shift_jis',
  cp932: 'shift_jis',
  ujis: 'euc-jp',
  euckr: 'euc-kr',
};

/** Character sets that take any bytes. */
export const takesAnyBytes = (charset: string | undefined): boolean =>
  charset === 'latin1' || charset === 'ascii';

/**
 * Declared character sets such as utf8mb4 and gbk are trusted, since the server enforces them. latin1 and
 * ascii accept any bytes, so the plan supplies the encoding. The server converts unknown ones to utf8mb4.
 */
const textColumn = (select: string, charset: string, encoding: ColumnEncoding | undefined): ReadColumn => {
  if (unicode.has(charset)) return { select, read: utf8 };
  if (chinese.has(charset)) return { select, read: text(decoderOf('gb18030')) };
  const label = decodable[charset];
  if (label !== undefined)
    return { select, read: text(new TextDecoder(label, { fatal: true, ignoreBOM: true })) };
  if (takesAnyBytes(charset)) return { select, read: text(columnDecoder(encoding ?? 'latin1')) };
  return { select: `CONVERT(${select} USING utf8mb4)`, read: utf8 };
};

export type ReadOptions = {
  /** Selected in place of the column. */
  select?: string | undefined;
  /** The session's zone is not UTC. */
  isZoned?: boolean;
  /** A `float(10,2)` gives the decimals that its users see, not the shortest text of its bits. */
  showsScale?: boolean;
};

const shownFloat: FieldReader<Field> = (_, start, end, text) => `${Number(text.slice(start, end))}`;

export const readColumn = (
  column: CatalogColumn,
  encoding: ColumnEncoding | undefined,
  { select = ident(column.name), isZoned, showsScale }: ReadOptions = {},
): ReadColumn => {
  const { dataType, charset, precision } = column;
  if (charset !== undefined && charset !== 'binary') return textColumn(select, charset, encoding);
  const kind = kindOf(column);
  switch (kind) {
    case 'bytes':
      return { select, read: raw };
    case 'bits':
      return { select, read: bits(precision ?? 1) };
    case 'float':
      if (showsScale && /^float\(\d+,/.test(column.type)) return { select, read: shownFloat };
      return dataType === 'float' ? { select: `(${select}+0e0)`, read: float } : { select, read: ascii };
    case 'timestamptz':
      return { select: isZoned ? inUtc(select) : select, read: instant };
    case 'json':
      return { select, read: utf8 };
    case 'other':
      return { select, read: isAddressType(dataType) ? ascii : raw };
    default:
      return { select, read: ascii };
  }
};
