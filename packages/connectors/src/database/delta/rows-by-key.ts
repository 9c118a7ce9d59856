import type { EncodingOfColumn } from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import { hexOf } from '@perennial/domain/delivery/migration/value/binary';
import { encodeColumn } from '../encoding/codec.ts';
import type { ReadSpec, SourcePort, SourceRow } from '../ports.ts';
import { byteLiteral, ident, literal } from '../postgres/identifier.ts';

/** Builds an index-friendly condition that matches any of the keys. */
export type Dialect = { anyOf: (spec: ReadSpec, keys: readonly (readonly string[])[]) => string };

const tuple = (parts: readonly string[]): string =>
  parts.length === 1 ? (parts[0] ?? '') : `(${parts.join(', ')})`;

/** An untyped literal is coerced to the column's type. */
const postgres = (written: (text: string, table: string, column: string) => string): Dialect => ({
  anyOf: ({ table, key }, keys) =>
    `${tuple(key.map(ident))} IN (${keys.map((values) => tuple(values.map((text, i) => written(text, table, key[i] ?? '')))).join(', ')})`,
});

export const postgresDialect: Dialect = postgres(literal);

/** For a SQL_ASCII database, whose text encoding comes from the plan. */
export const rawPostgresDialect = (encoding: Encoding | EncodingOfColumn): Dialect =>
  postgres((text, table, column) =>
    byteLiteral(encodeColumn(text, typeof encoding === 'string' ? encoding : encoding(table, column))),
  );

export type FoundRow = { key: readonly string[]; row: SourceRow; raw: Uint8Array };

/** The values at `places` as text; a binary value as `\x` and hexadecimal. */
export const keyIn = ({ table }: ReadSpec, places: readonly number[], row: SourceRow): string[] =>
  places.map((place) => {
    const field = row[place];
    if (typeof field === 'string') return field;
    if (!field || field.undecodable) throw new Error(`${table}: a row has a key that is no text`);
    return hexOf(field.bytes);
  });

/** Keys per statement; well below the servers' size limits. */
const batchSize = 500;

/**
 * Reads the current rows, omitting deleted ones and those that the plan filters out. A returned key may
 * differ from the requested one in case or padding. `repeated`: keys are not unique, and all matches are
 * returned.
 */
export const rowsByKey = async (
  source: SourcePort,
  spec: ReadSpec,
  keys: readonly (readonly string[])[],
  {
    signal,
    dialect = postgresDialect,
    repeated = false,
  }: { signal: AbortSignal; dialect?: Dialect; repeated?: boolean },
): Promise<FoundRow[]> => {
  const places = spec.key.map((column) => spec.columns.indexOf(column));
  if (places.includes(-1)) throw new Error(`${spec.table}: the columns read do not hold the whole key`);
  const found = new Map<string, FoundRow>();
  for (let at = 0; at < keys.length; at += batchSize) {
    const some = dialect.anyOf(spec, keys.slice(at, at + batchSize));
    const where = spec.where === undefined ? some : `(${spec.where}\n) AND (${some})`;
    for await (const batch of source.read({ ...spec, where }, {}, signal))
      batch.each((row, index) => {
        const key = keyIn(spec, places, row);
        found.set(`${JSON.stringify(key)}${repeated ? found.size : ''}`, { key, row, raw: batch.raw(index) });
      });
  }
  return [...found.values()];
};
