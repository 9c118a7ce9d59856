/** Reads, inserts and addresses the rows of one table. */
import { linesOf } from '../../mysql/block-lines.ts';
import { ident } from '../../mysql/identifier.ts';
import { type CatalogColumn, kindOf } from '../../mysql/kinds.ts';
import { type FieldReader, readRow } from '../../mysql/row-block.ts';
import { streamRows } from '../../mysql/stream-rows.ts';
import { encodeLine } from '../../postgres/copy-text/encode.ts';
import type { Batch } from '../port.ts';
import type { Session } from './session.ts';
import { literalOf, normalOf, quoted, selectSql } from './values.ts';

/** All columns of a table. The first `keys` are its key, and the first `sent` come from staging. */
export type Layout = { table: string; columns: CatalogColumn[]; keys: number; sent: number };

const utf8: FieldReader<string> = (bytes, start, end) => bytes.toString('utf8', start, end);

/** Must be read to its end before the session is used again. */
export async function* select(
  { client, signal }: Session,
  fields: readonly string[],
  from: string,
): AsyncGenerator<Batch> {
  const readers = fields.map(() => utf8);
  for await (const block of streamRows(client, `SELECT ${fields.join(', ')} FROM ${from}`, signal))
    yield linesOf(block)?.bytes.toString().slice(0, -1).split('\n') ??
      block.ends.map((_, i) =>
        encodeLine(readRow(block.bytes, block.ends[i - 1] ?? 0, readers, '')).slice(0, -1),
      );
}

/** Serves as the key of a table that has none. */
const digestSql = ({ columns }: Layout): string =>
  `LEFT(SHA2(CONCAT_WS(',', ${columns.map((column) => `IFNULL(SHA2(${selectSql(column)}, 256), '')`).join(', ')}), 256), 24)`;

/** Each row starts with its key, or with an extra field for its digest. */
export const selectRows = (session: Session, layout: Layout, where: string): AsyncGenerator<Batch> =>
  select(
    session,
    [...(layout.keys === 0 ? [digestSql(layout)] : []), ...layout.columns.map(selectSql)],
    `${ident(layout.table)} t WHERE ${where}`,
  );

export const withoutDigest = ({ keys }: Layout, row: string): string =>
  keys === 0 ? row.slice(row.indexOf('\t') + 1) : row;

export const rowKey = ({ keys }: Layout, row: string): string => {
  let end = row.indexOf('\t');
  for (let i = 1; i < keys; i++) end = row.indexOf('\t', end + 1);
  return end === -1 ? row : row.slice(0, end);
};

/** Gives a key the same text whichever server has printed it. */
export const normalKey = ({ columns, keys }: Layout): ((key: string) => string) => {
  const normals = columns.slice(0, keys).map(normalOf);
  if (normals.every((normal) => normal === undefined)) return (key) => key;
  return (key) =>
    key
      .split('\t')
      .map((field, i) => normals[i]?.(field) ?? field)
      .join('\t');
};

const slices = <T>(all: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size));

/** Conditions that together match exactly these keys. Longer lists would make the optimizer give up the index. */
export const exactly = (layout: Layout, keys: readonly string[]): string[] => {
  const columns = layout.columns
    .slice(0, layout.keys)
    .map((column) => ({ name: ident(column.name), literal: literalOf(column) }));
  const [first, second] = columns;
  if (!first)
    return slices(keys, 30_000).map((some) => `${digestSql(layout)} IN (${some.map(quoted).join()})`);
  if (!second) return slices(keys, 900).map((some) => `${first.name} IN (${some.map(first.literal).join()})`);
  const one = (key: string): string => {
    const fields = key.split('\t');
    return columns.map(({ name, literal }, i) => `${name} = ${literal(fields[i] ?? '')}`).join(' AND ');
  };
  return slices(keys, 200).map((some) => `(${some.map(one).join(' OR ')})`);
};

/** Cheaper conditions, which may match other rows too. `keys` are in ascending order. */
export const covering = (layout: Layout, keys: readonly string[]): string[] => {
  const [column] = layout.columns;
  if (layout.keys === 0) return ['TRUE'];
  if (layout.keys > 1 || !column || kindOf(column) !== 'integer' || keys.length === 0)
    return exactly(layout, keys);
  const literal = literalOf(column);
  return [`${ident(column.name)} BETWEEN ${literal(keys[0] ?? '')} AND ${literal(keys.at(-1) ?? '')}`];
};

export const storedNames = (columns: readonly CatalogColumn[]): string =>
  columns.flatMap(({ name, generation }) => (generation === '' ? ident(name) : [])).join(', ');
