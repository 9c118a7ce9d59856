/**
 * Metadata from the sidecar file `TABLE.columns`: either one column name per line, or a JSON object with
 * `columns` and format options.
 */

import { encodings, type SheetSettings } from '@perennial/domain/delivery/migration/plan/rules';
import { isObject } from '@perennial/domain/input/is-object';
import type { Dialect, FileEncoding } from '@perennial/tabular/stream/dialect';

/** The plan's settings are added to those of the file. */
export type Description = SheetSettings & {
  columns?: readonly string[];
  /** Whether the first record names the columns; true where no columns are given. */
  header?: boolean;
  dialect: Partial<Dialect>;
};

const known: readonly FileEncoding[] = [...encodings, 'utf-16le'];
const fields = ['columns', 'header', 'skip', 'separator', 'terminator', 'quote', 'null', 'encoding'];

const isNames = (value: unknown): value is string[] =>
  Array.isArray(value) && value.length > 0 && value.every((name) => typeof name === 'string' && name !== '');

const isAscii = (text: string): boolean =>
  Array.from({ length: text.length }, (_, i) => text.charCodeAt(i)).every((c) => c > 0 && c < 0x80);

/** Must be ASCII, because it is matched against raw bytes. */
const token = (value: unknown, name: string): string => {
  if (typeof value !== 'string' || value === '' || !isAscii(value))
    throw new Error(`${name} is one or more ASCII characters, as "|" or "\\t"`);
  return value;
};

const fromJson = (value: unknown): Description => {
  if (!isObject(value)) throw new Error('it is a list of names, one a line, or a JSON object');
  const unknown = Object.keys(value).filter((key) => !fields.includes(key));
  if (unknown.length > 0) throw new Error(`${unknown.join(', ')} is unknown; known: ${fields.join(', ')}`);
  const { columns, header, skip, separator, terminator, quote, null: nullText, encoding } = value;
  if (columns !== undefined && !isNames(columns)) throw new Error('columns is a list of names');
  if (header !== undefined && typeof header !== 'boolean') throw new Error('header is true or false');
  if (skip !== undefined && !(typeof skip === 'number' && Number.isInteger(skip) && skip >= 0))
    throw new Error('skip is the number of lines above the first one that counts');
  if (nullText !== undefined && typeof nullText !== 'string')
    throw new Error('null is the text that stands for NULL');
  const named = encoding === undefined ? undefined : known.find((one) => one === encoding);
  if (encoding !== undefined && named === undefined)
    throw new Error(`encoding is one of ${known.join(', ')}`);
  if (typeof quote === 'string' && quote.length !== 1)
    throw new Error('quote is one character, or null for none');
  return {
    ...(columns === undefined ? {} : { columns }),
    ...(header === undefined ? {} : { header }),
    ...(skip === undefined ? {} : { skip }),
    dialect: {
      ...(separator === undefined ? {} : { separator: token(separator, 'separator') }),
      ...(terminator === undefined ? {} : { terminator: token(terminator, 'terminator') }),
      ...(quote === undefined ? {} : { quote: quote === null ? undefined : token(quote, 'quote') }),
      ...(nullText === undefined ? {} : { nullText }),
      ...(named === undefined ? {} : { encoding: named }),
    },
  };
};

/** Throws on invalid input; the caller adds the file name. */
export const parseDescription = (text: string): Description => {
  const clean = text.replace(/^\uFEFF/, '');
  if (/^\s*\{/.test(clean)) {
    let value: unknown;
    try {
      value = JSON.parse(clean);
    } catch (error) {
      throw new Error(`it is no JSON: ${error instanceof Error ? error.message : String(error)}`);
    }
    return fromJson(value);
  }
  const columns = clean
    .split(/\r?\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '');
  if (columns.length === 0) throw new Error('it names no columns');
  return { columns, dialect: {} };
};
