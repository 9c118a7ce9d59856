/**
 * Syncs a keyless table during the freeze. Rows are compared as multisets: missing occurrences are inserted
 * and surplus ones deleted.
 */
import type { RowOutcome, SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type { XXHashAPI } from 'xxhash-wasm';
import { hashRow, loadHash } from '../checksum/bucket-sums.ts';
import { HashBag } from '../checksum/hash-bag.ts';
import { addRuleCounts } from '../ledger/add-rule-counts.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { LineStore } from '../load/line-store.ts';
import { StoppedByRule } from '../load/map-chunk.ts';
import { refusal } from '../load/refusal.ts';
import { RuleCounts } from '../load/rule-counts.ts';
import { tableWriter } from '../load/table-writer.ts';
import { writeRows } from '../load/write-rows.ts';
import { ownRows } from '../mapping/ownership.ts';
import { copyOut } from '../postgres/copy-text/copy-out.ts';
import { encodeLine } from '../postgres/copy-text/encode.ts';
import { identList, qualified } from '../postgres/identifier.ts';
import { correctionsOf } from '../quarantine/corrections.ts';
import { refusedRows } from '../quarantine/refused-rows.ts';
import { type SettledRows, settledRows } from '../quarantine/settled-rows.ts';
import type { VerifyTable } from '../verify/verify-table.ts';
import { claimDelta, type DeltaClaim, lockDelta, type Net, settleDelta } from './claim.ts';
import { quarantineNewRows, settleEntries } from './quarantine.ts';

export type Reconcile = Omit<VerifyTable, 'level' | 'merges'> & {
  /** Tries the quarantined rows again. A row that is still refused gets a new entry, without its waiver. */
  retriesQuarantined?: true;
};
type Work = Reconcile & { hash: XXHashAPI; hold: DeltaClaim; net: Net };

/** A row of the source that the target lacks. */
type Lacking = { raw: Uint8Array; row: SourceRow; outcome: RowOutcome };

/** Yields batches of target lines without newlines. `address` is tableoid and ctid, tab-separated. */
async function* targetLines({ target, schema, writes: [main], signal }: Work) {
  const query = `SELECT tableoid, ctid, ${identList(main.columns)} FROM ${qualified(schema, main.table)} t WHERE ${ownRows(main.shared)}`;
  for await (const { bytes, ends } of copyOut(target, query, signal))
    yield Array.from(ends, (end, i) => {
      const start = ends[i - 1] ?? 0;
      const split = bytes.indexOf('\t', bytes.indexOf('\t', start) + 1);
      return { address: bytes.subarray(start, split), line: bytes.subarray(split + 1, end - 1) };
    });
}

const rowsThere = async (work: Work): Promise<HashBag> => {
  const pieces: BigUint64Array[] = [];
  for await (const lines of targetLines(work))
    pieces.push(BigUint64Array.from(lines, ({ line }) => work.hash.h64Raw(line)));
  return new HashBag(pieces);
};

/** Removes each source row from `there` and returns those that were not in it. */
const rowsLacking = async (work: Work, there: HashBag, { asWritten }: SettledRows): Promise<Lacking[]> => {
  const { source, spec, mapper, hash, signal, beat } = work;
  const lacking: Lacking[] = [];
  let read = 0;
  for await (const batch of source.read(spec, {}, signal)) {
    batch.each((row, index) => {
      const written = asWritten(row);
      if (written === undefined) return;
      const outcome = mapper.map(written);
      if (outcome.kind === 'stopped')
        throw new StoppedByRule(spec.table, outcome.rejection.rule, outcome.rejection);
      if (outcome.kind === 'written' && there.take(hash.h64(encodeLine(outcome.row).slice(0, -1)))) return;
      lacking.push({ raw: Buffer.from(batch.raw(index)), row: batch.row(index), outcome });
    });
    read += batch.length;
    beat?.(read);
  }
  return lacking;
};

const deleteSurplus = async (work: Work, surplus: HashBag): Promise<void> => {
  const { target, schema, writes, hash, hold, net } = work;
  const [{ table }] = writes;
  const addresses: string[][] = [];
  for await (const lines of targetLines(work))
    for (const { address, line } of lines) {
      const hashed = hashRow(hash, line, 0, hold.buckets);
      if (!surplus.take(hashed.hash)) continue;
      addresses.push(address.toString().split('\t'));
      net.sumsOf(table).subtract(hashed);
    }
  for (const [partition, some] of Map.groupBy(addresses, ([oid]) => oid))
    await target.query(
      `DELETE FROM ${qualified(schema, table)} WHERE tableoid = $1 AND ctid = ANY ($2::tid[])`,
      [partition, some.map(([, place]) => place)],
    );
  net.written -= addresses.length;
  net.unsure = true;
};

const writeLacking = async (work: Work, lacking: readonly Lacking[]): Promise<void> => {
  const { target, schema, spec, writes, hash, hold, net } = work;
  const [main] = writes;
  const store = new LineStore({ hash, keyColumns: 0, buckets: hold.buckets });
  const rules = new RuleCounts();
  for (const [i, { outcome }] of lacking.entries()) {
    if (outcome.kind !== 'written') continue;
    store.add(i, outcome.row);
    rules.noticed(outcome.notices);
  }
  const lines = { table: main.table, store, writer: tableWriter(target, schema, main) };
  const { refused } = await writeRows(target, [lines], 0, lacking.length);
  const refusals = new Map(refused.map(refusal).map(({ row, reason }) => [row, [reason]]));
  const held = lacking.flatMap(({ outcome, ...read }, i) => {
    const reasons = outcome.kind === 'rejected' ? outcome.rejections : refusals.get(i);
    return reasons ? [{ ...read, reasons }] : [];
  });
  for (const { rule, column = '' } of held.flatMap(({ reasons }) => reasons)) rules.rejected(rule, column);
  await quarantineNewRows(target, hold, spec.columns, held);
  await addRuleCounts(target, { ...hold, no: 0 }, rules.list());
  const { sums, count } = store.without(refusals.keys(), []);
  net.sumsOf(main.table).addAll(sums);
  net.written += count;
  net.quarantined += held.length;
};

/**
 * Updates rows, quarantine and counts in one transaction. Idempotent. Corrections and waivers persist while
 * the source has the row. Returns the number of differing rows. Throws `NotCopied`, `DeltaFenced` and
 * `StoppedByRule`.
 */
export const reconcileTable = async (job: Reconcile): Promise<number> => {
  const { target, run, name } = job;
  const hold = await claimDelta(target, { run, name, owner: run });
  return inTransaction(target, async () => {
    const work = { ...job, hold, hash: await loadHash(), net: await lockDelta(target, hold) };
    const refused = await Array.fromAsync(refusedRows(job));
    const settled = settledRows(await correctionsOf(job), job.retriesQuarantined ? [] : refused);
    const there = await rowsThere(work);
    const lacking = await rowsLacking(work, there, settled);
    const [surplus, gone] = [there.left, job.retriesQuarantined ? refused : settled.unmet()];
    if (surplus > 0) await deleteSurplus(work, there);
    if (lacking.length > 0) await writeLacking(work, lacking);
    await settleEntries(target, hold, gone, 'the source has this row no more');
    work.net.quarantined -= gone.length;
    await settleDelta(target, hold, work.net);
    return lacking.length + surplus + gone.length;
  });
};
