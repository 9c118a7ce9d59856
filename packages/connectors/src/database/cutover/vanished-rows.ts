/** Finds the target tables that hold the last copy of a row. Rows are compared by value, because a key can be reused. */
import { loadHash } from '../checksum/bucket-sums.ts';
import { HashBag } from '../checksum/hash-bag.ts';
import { ownRows } from '../mapping/ownership.ts';
import type { WriteSpec } from '../ports.ts';
import { copyOut } from '../postgres/copy-text/copy-out.ts';
import { encodeLine } from '../postgres/copy-text/encode.ts';
import { identList, qualified } from '../postgres/identifier.ts';
import type { VerifyTable } from '../verify/verify-table.ts';
import { bulkLoadedRows } from './save-discarded.ts';

type Comparison = Omit<VerifyTable, 'level' | 'merges'>;

const loadedHashes = async (
  { target, run, schema, signal }: Comparison,
  { table, columns, shared }: WriteSpec,
): Promise<HashBag> => {
  const hash = await loadHash();
  const query = `SELECT ${identList(columns)} FROM ${qualified(schema, table)} t WHERE ${bulkLoadedRows(run)} AND ${ownRows(shared)}`;
  const pieces: BigUint64Array[] = [];
  for await (const { bytes, ends } of copyOut(target, query, signal))
    pieces.push(
      BigUint64Array.from(ends, (end, i) => hash.h64Raw(bytes.subarray(ends[i - 1] ?? 0, end - 1))),
    );
  return new HashBag(pieces);
};

/** Those of `writes` with a bulk-loaded row that no row of the source maps to now. The load may be unfinished. */
export const tablesWithVanishedRows = async (job: Comparison): Promise<string[]> => {
  const { source, spec, mapper, writes, signal } = job;
  const hash = await loadHash();
  const loaded = new Map<string, HashBag>();
  for (const write of writes) loaded.set(write.table, await loadedHashes(job, write));
  for await (const batch of source.read(spec, {}, signal))
    batch.each((sourceRow) => {
      const outcome = mapper.map(sourceRow);
      if (outcome.kind !== 'written') return;
      for (const { into, row } of [{ into: writes[0].table, row: outcome.row }, ...outcome.splits])
        loaded.get(into)?.take(hash.h64(encodeLine(row).slice(0, -1)));
    });
  return [...loaded].flatMap(([table, { left }]) => (left > 0 ? table : []));
};
