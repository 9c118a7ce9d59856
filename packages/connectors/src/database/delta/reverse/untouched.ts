/**
 * Compares the rows unchanged since switchover by reading both sides in full and mapping the old rows
 * forward. Hashes are summed in buckets by key, so that a mismatch narrows down to a few rows.
 */
import type { RowOutcome, SourceRow, TargetRow } from '@perennial/domain/delivery/migration/row/rules';
import { hexOf } from '@perennial/domain/delivery/migration/value/binary';
import { BucketSums, hashRow, loadHash } from '../../checksum/bucket-sums.ts';
import type { SourcePort } from '../../ports.ts';
import { encodeLine } from '../../postgres/copy-text/encode.ts';
import { correcting, correctionsOf } from '../../quarantine/corrections.ts';
import { refusedRows } from '../../quarantine/refused-rows.ts';
import type { OldSide } from './old-rows.ts';
import { json, type ReverseTable } from './reverse-table.ts';

export type CompareUntouched = OldSide & {
  /** Read access to the new system. */
  fresh: SourcePort;
  beat?: (rows: number) => void;
};

type Part = {
  table: string;
  columns: readonly string[];
  /** Columns that hold the key of the row it belongs to. */
  by: readonly string[];
};
/** `key` is that of the line's main row. */
type Take = (part: number, key: string, row: TargetRow) => void;

const buckets = 1_024;

const partsOf = ({ main, splits }: ReverseTable): Part[] => [
  { ...main, by: main.key },
  ...splits.map((split) => ({ ...split, by: split.parent })),
];

const textRow = (row: SourceRow): TargetRow =>
  row.map((field) => (typeof field === 'object' && field !== null ? hexOf(field.bytes) : field));

/** Adds the old system's rows and subtracts those that were never migrated. */
const readOld = async (
  job: CompareUntouched,
  { name, spec, mapper, main }: ReverseTable,
  parts: readonly Part[],
  take: (sign: 1 | -1) => Take,
): Promise<void> => {
  const each = (outcome: RowOutcome, into: Take): void => {
    if (outcome.kind !== 'written') return;
    const key = json(outcome.row.slice(0, main.key.length).map(String));
    into(0, key, outcome.row);
    for (const { into: table, row } of outcome.splits)
      into(
        parts.findIndex((part) => part.table === table),
        key,
        row,
      );
  };
  const [add, subtract] = [take(1), take(-1)];
  const corrected = correcting(spec, await correctionsOf({ target: job.ledger, run: job.run, name, spec }));
  let read = 0;
  for await (const batch of job.source.read(spec, {}, job.signal)) {
    batch.each((row) => each(mapper.forward.map(corrected(row)), add));
    read += batch.length;
    job.beat?.(read);
  }
  for await (const { row } of refusedRows({ target: job.ledger, run: job.run, name, spec }))
    each(mapper.forward.map(row), subtract);
};

const readNew = async (job: CompareUntouched, parts: readonly Part[], take: Take): Promise<void> => {
  for (const [i, { table, columns, by }] of parts.entries()) {
    const places = by.map((name) => columns.indexOf(name));
    let read = 0;
    for await (const batch of job.fresh.read({ table, columns, key: [], printed: true }, {}, job.signal)) {
      batch.each((fields) => {
        const row = textRow(fields);
        take(i, json(places.map((at) => row[at] ?? '')), row);
      });
      read += batch.length;
      job.beat?.(read);
    }
  }
};

type Side = { rows: number; sums: BucketSums };

/** Returns up to `most` differing keys and the number of main-table rows compared. */
export const compareUntouched = async (
  job: CompareUntouched,
  table: ReverseTable,
  touched: ReadonlySet<string>,
  most: number,
): Promise<{ rows: number; differing: string[] }> => {
  const hash = await loadHash();
  const parts = partsOf(table);
  const hashOf = (row: TargetRow): bigint => hashRow(hash, Buffer.from(encodeLine(row)), 0, 1).hash;
  const bucketOf = (key: string): number => hash.h32(key) & (buckets - 1);
  const isSkipped = (key: string): boolean => touched.has(key) || table.existing?.has(key) === true;
  const side = (): Side => ({ rows: 0, sums: new BucketSums(buckets) });
  const [old, now] = [side(), side()];
  const into =
    (of: Side, sign: 1 | -1): Take =>
    (part, key, row) => {
      if (isSkipped(key)) return;
      if (part === 0) of.rows += sign;
      const one = { bucket: bucketOf(key), hash: hashOf(row) };
      if (sign === 1) of.sums.add(one);
      else of.sums.subtract(one);
    };
  await Promise.all([
    readOld(job, table, parts, (sign) => into(old, sign)),
    readNew(job, parts, into(now, 1)),
  ]);
  const wrong = new Set(old.sums.differing(now.sums));
  if (wrong.size === 0) return { rows: now.rows, differing: [] };
  const sums = new Map<string, bigint>();
  const collect =
    (sign: 1 | -1): Take =>
    (_, key, row) => {
      if (isSkipped(key) || !wrong.has(bucketOf(key))) return;
      const sum = (sums.get(key) ?? 0n) + BigInt(sign) * hashOf(row);
      if (sum === 0n) sums.delete(key);
      else sums.set(key, sum);
    };
  await readOld(job, table, parts, collect);
  await readNew(job, parts, collect(-1));
  return { rows: now.rows, differing: [...sums.keys()].sort().slice(0, most) };
};
