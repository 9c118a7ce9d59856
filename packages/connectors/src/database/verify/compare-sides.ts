/**
 * Compares a table of the source, after the plan's rules, directly with the target. It trusts neither the ledger's
 * checksums nor change capture; of the run's records it reads only the quarantine.
 */
import type { SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import { BucketSums, loadHash } from '../checksum/bucket-sums.ts';
import { type Difference, findDifferences } from '../checksum/find-differences.ts';
import { readSums } from '../checksum/read-sums.ts';
import { batchMapper } from '../load/batch-mapper.ts';
import { LineSink } from '../load/line-sink.ts';
import type { WriteSpec } from '../ports.ts';
import { correctionsOf } from '../quarantine/corrections.ts';
import { refusedRows } from '../quarantine/refused-rows.ts';
import { type SettledRows, settledRows } from '../quarantine/settled-rows.ts';
import type { VerifyTable } from './verify-table.ts';

/** `estimate`: rows of the source, which only sizes the checksums. */
export type CompareSides = VerifyTable & { estimate: number };

export type Comparison = {
  sourceRows: number;
  /** By their keys in the source. */
  quarantined: string[][];
  differences: Difference[];
  /** There may be more differences than are listed. */
  truncated: boolean;
};

const maxDifferences = 10_000;
/** Rows of differing buckets are held in memory to be compared, so many from each side at a time. */
const rowsPerPass = 100_000;

const bucketsFor = (rows: number): number =>
  2 ** Math.min(18, Math.max(10, Math.ceil(Math.log2(Math.max(1, rows) / 16))));

/** One for each reading of the source, because each quarantined row excuses one source row only. */
type Settled = () => Partial<Pick<SettledRows, 'asWritten'>>;

const keyText = ({ spec }: VerifyTable, row: SourceRow): string[] =>
  (spec.key.length > 0 ? spec.key : spec.columns).map((column) => {
    const field = row[spec.columns.indexOf(column)] ?? '';
    return typeof field === 'string' ? field : `\\x${Buffer.from(field.bytes).toString('hex')}`;
  });

const sumSource = async (job: VerifyTable, buckets: number, settled: Settled) => {
  const { source, spec, mapper, writes, signal, beat } = job;
  const hash = await loadHash();
  const sums = writes.map(() => new BucketSums(buckets));
  const sinks = new Map(
    writes.map(({ table, upsertKey }, i) => [
      table,
      new LineSink((lines) => sums[i]?.addLines(hash, lines, upsertKey.length)),
    ]),
  );
  // A rejected row that is missing from the quarantine would otherwise go unnoticed.
  const unlisted: Difference[] = [];
  const map = batchMapper({
    mapper,
    fields: spec.columns.length,
    sinks,
    ...settled(),
    say: (batch, index, outcome) => {
      if ('kind' in outcome && outcome.kind !== 'written' && unlisted.length < maxDifferences)
        unlisted.push({ table: writes[0].table, key: keyText(job, batch.row(index)), kind: 'missing' });
    },
  });
  let rows = 0;
  for await (const batch of source.read(spec, {}, signal)) {
    map(batch, rows);
    rows += batch.length;
    beat?.(rows);
  }
  for (const { line } of sinks.values()) line.flush();
  return { rows, sums, unlisted };
};

export const compareSides = async (job: CompareSides): Promise<Comparison> => {
  const { target, writes } = job;
  const [corrections, held] = [await correctionsOf(job), await Array.fromAsync(refusedRows(job))];
  const settled: Settled = () =>
    corrections.length + held.length === 0 ? {} : { asWritten: settledRows(corrections, held).asWritten };
  const buckets = bucketsFor(job.estimate);
  const specOf = ({ table, columns, upsertKey, shared }: WriteSpec) => ({
    ...job,
    table,
    columns,
    keyColumns: upsertKey.length,
    buckets,
    shared,
  });
  const sumTarget = async () => {
    const all = [];
    for (const write of writes) all.push({ write, ...(await readSums(target, specOf(write))) });
    return all;
  };
  const [expected, actual] = await Promise.all([sumSource(job, buckets, settled), sumTarget()]);
  let differences = expected.unlisted;
  for (const [i, { write, rows, sums }] of actual.entries()) {
    const differing = expected.sums[i]?.differing(sums) ?? [];
    const step = Math.max(1, Math.floor((rowsPerPass * buckets) / Math.max(1, rows, expected.rows)));
    for (let at = 0; at < differing.length && differences.length < maxDifferences; at += step) {
      const { found } = await findDifferences({
        ...specOf(write),
        ...settled(),
        limit: maxDifferences,
        tables: writes.map(({ table }) => table),
        differing: differing.slice(at, at + step),
      });
      differences = differences.concat(found);
    }
  }
  return {
    sourceRows: expected.rows,
    quarantined: held.map(({ row }) => keyText(job, row)),
    differences,
    truncated: differences.length >= maxDifferences,
  };
};
