/** In-memory hash join for file sources. The merged file is loaded whole. */
import type { Field, SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import { msg } from '@perennial/messages/message';
import type { ChunkRange, ReadSpec, RowBatch, RowFault } from '../ports.ts';

type Read = (spec: ReadSpec, range: ChunkRange, signal: AbortSignal) => AsyncIterable<RowBatch>;
type Merge = NonNullable<ReadSpec['merge']>[number];

/** A larger file must be a table of its own in the plan, or the main side of the merge. */
const maxRows = 500_000;

/** A merged file, indexed by join key. `on`: indexes of the join columns in the main row. */
type Partner = {
  on: readonly number[];
  columns: readonly string[];
  rows: ReadonlyMap<string, SourceRow | 'several'>;
};

/** A NULL or undecodable key matches nothing, like NULL in SQL. */
const groupKey = (row: SourceRow, places: readonly number[]): string | undefined => {
  const key = places.map((place) => row[place]);
  return key.every((field) => typeof field === 'string') ? JSON.stringify(key) : undefined;
};

const partnerOf = async (
  read: Read,
  { table, on }: Merge,
  { columns: asked }: ReadSpec,
  own: readonly string[],
  signal: AbortSignal,
): Promise<Partner> => {
  const columns = asked
    .filter((name) => name.startsWith(`${table}.`))
    .map((name) => name.slice(table.length + 1));
  const rows = new Map<string, SourceRow | 'several'>();
  const spec = { table, columns: [...columns, ...on], key: [] };
  const places = on.map((_, i) => columns.length + i);
  for await (const batch of read(spec, {}, signal)) {
    batch.each((row, index) => {
      const key = batch.fault?.(index) === undefined ? groupKey(row, places) : undefined;
      if (key !== undefined) rows.set(key, rows.has(key) ? 'several' : row);
    });
    if (rows.size > maxRows) throw new Error(`${table} has more than ${maxRows} rows, too many to be merged`);
  }
  return {
    on: on.map((name) => own.indexOf(name)),
    columns: columns.map((name) => `${table}.${name}`),
    rows,
  };
};

/** `read` takes no `merge`; `own` are the columns of the table itself. */
export async function* mergedRows(
  read: Read,
  spec: ReadSpec & { merge: readonly Merge[] },
  own: readonly string[],
  range: ChunkRange,
  signal: AbortSignal,
): AsyncGenerator<RowBatch> {
  const { merge, ...rest } = spec;
  const kept = [...spec.columns.filter((name) => own.includes(name)), ...merge.flatMap(({ on }) => on)];
  const partners: Partner[] = [];
  for (const one of merge) partners.push(await partnerOf(read, one, spec, kept, signal));
  const places = spec.columns.map((name) => {
    const partner = partners.findIndex(({ columns }) => !own.includes(name) && columns.includes(name));
    const at = partner === -1 ? kept.indexOf(name) : (partners[partner]?.columns.indexOf(name) ?? -1);
    if (at === -1) throw new Error(`${spec.table} has no column "${name}"`);
    return { partner, at };
  });
  const found = (row: SourceRow) =>
    partners.map(({ on, rows }) => rows.get(groupKey(row, on) ?? '') ?? undefined);
  const compose = (row: SourceRow): Field[] => {
    const beside = found(row);
    return places.map(({ partner, at }) => {
      const from = partner === -1 ? row : beside[partner];
      return (from === 'several' ? null : from?.[at]) ?? null;
    });
  };
  const faultOf = (row: SourceRow): RowFault | undefined => {
    const several = found(row).indexOf('several');
    if (several === -1) return undefined;
    const { table, on } = merge[several] ?? { table: '', on: [] };
    return { rule: 'merge.several', ...msg('row.severalMatches', { table, on }) };
  };
  for await (const batch of read({ ...rest, columns: kept }, range, signal))
    yield {
      length: batch.length,
      each: (take) => batch.each((row, index) => take(compose(row), index)),
      row: (index) => compose(batch.row(index)),
      raw: batch.raw,
      sheetRow: batch.sheetRow,
      fault: (index) => batch.fault?.(index) ?? faultOf(batch.row(index)),
    };
}
