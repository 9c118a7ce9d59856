/**
 * Re-reads and maps the source and compares it with the ledger's checksums, to prove that no row was missed
 * or has changed. Run it during the freeze.
 */
import type { RowMapper, SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg, sentences } from '@perennial/messages/message';
import type pg from 'pg';
import type { XXHashAPI } from 'xxhash-wasm';
import { BucketSums, loadHash } from '../checksum/bucket-sums.ts';
import { sumsOf, totalsOf } from '../ledger/totals.ts';
import { batchMapper } from '../load/batch-mapper.ts';
import { LineSink } from '../load/line-sink.ts';
import type { ReadSpec, SourcePort, WriteSpec } from '../ports.ts';
import { correctionsOf } from '../quarantine/corrections.ts';
import { refusedRows } from '../quarantine/refused-rows.ts';
import { settledRows } from '../quarantine/settled-rows.ts';

export type VerifySource = {
  run: string;
  name: string;
  source: SourcePort;
  spec: ReadSpec;
  mapper: RowMapper;
  target: pg.Client;
  writes: readonly [WriteSpec, ...WriteSpec[]];
  merges: boolean;
  signal: AbortSignal;
  beat?: (rows: number) => void;
};

/** Accumulates checksums of mapped rows, by target table. */
const summing = (
  hash: XXHashAPI,
  writes: VerifySource['writes'],
  expected: ReadonlyMap<string, BucketSums>,
) => {
  const sums = new Map(
    writes.map(({ table }) => [table, new BucketSums(expected.get(table)?.sums.length ?? 1)]),
  );
  const sinks = new Map(
    writes.map(({ table, upsertKey }) => [
      table,
      new LineSink((lines) => sums.get(table)?.addLines(hash, lines, upsertKey.length)),
    ]),
  );
  const ended = (): ReadonlyMap<string, BucketSums> => {
    for (const { line } of sinks.values()) line.flush();
    return sums;
  };
  return { sinks, ended };
};

type Summing = ReturnType<typeof summing>;

/** By table written to: buckets in which a row differs. */
export type Differing = ReadonlyMap<string, ReadonlySet<number>>;

/** `inconclusive` if the plan merges rows, since the ledger does not record which one was written. */
export const verifySource = async (job: VerifySource): Promise<CheckResult & { differing?: Differing }> => {
  const { run, name, source, spec, mapper, target, writes, merges, signal, beat } = job;
  const head = { level: 'L1', id: 'source' } as const;
  if (merges)
    return {
      ...head,
      verdict: 'inconclusive',
      ...asEvidence(msg('verify.merged')),
    };
  const tables = writes.map((write) => write.table);
  const expected = await sumsOf(target, run, name, tables);
  const totals = (await totalsOf(target, run, [name]))[0];
  if (expected === undefined || totals === undefined)
    return { ...head, verdict: 'inconclusive', ...asEvidence(msg('verify.loadRunning')) };
  const hash = await loadHash();
  const there = summing(hash, writes, expected);
  const map = batchMapper({ mapper, fields: spec.columns.length, sinks: there.sinks });
  const held = summing(hash, writes, expected);
  const [main] = writes;
  const add = ({ sinks }: Summing, row: SourceRow): void => {
    const outcome = mapper.map(row);
    if (outcome.kind !== 'written') return;
    sinks.get(main.table)?.add(0, outcome.row);
    for (const split of outcome.splits) sinks.get(split.into)?.add(0, split.row);
  };
  /** A correction applies only while the source row is unchanged. */
  const corrections = await correctionsOf(job);
  const { asWritten } = settledRows(corrections, []);
  const correct = (row: SourceRow): void => {
    const written = asWritten(row) ?? row;
    if (written === row) return;
    add(held, row);
    add(there, written);
  };
  let read = 0;
  for await (const batch of source.read(spec, {}, signal)) {
    map(batch, read);
    if (corrections.length > 0) batch.each(correct);
    read += batch.length;
    beat?.(read);
  }
  for await (const { row } of refusedRows(job)) add(held, row);
  const [found, heldBack] = [there.ended(), held.ended()];
  const buckets = new Map<string, ReadonlySet<number>>();
  const wrong = tables.flatMap((table) => {
    const [written, refused, all] = [expected.get(table), heldBack.get(table), found.get(table)];
    if (written === undefined || refused === undefined || all === undefined)
      return [msg('verify.sumsMissing', { table })];
    written.addAll(refused);
    const differing = written.differing(all);
    buckets.set(table, new Set(differing));
    return differing.length === 0
      ? []
      : [msg('verify.sumsDiffer', { differing: differing.length, total: all.sums.length, table })];
  });
  const counts = msg('verify.sourceCountNow', { rows: read, read: String(totals.read) });
  return BigInt(read) === totals.read && wrong.length === 0
    ? { ...head, verdict: 'passed', ...asEvidence(sentences(counts, msg('verify.allMatch'))) }
    : {
        ...head,
        verdict: 'failed',
        differing: buckets,
        ...asEvidence(sentences(counts, ...wrong)),
      };
};
