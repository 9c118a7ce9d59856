/**
 * Finds changes that capture misses: uncaptured deletes, backdated rows, and any change to a table without
 * capture. Maps every source row and compares the resulting keys with the target's. Concurrent changes must
 * be captured or compared again later.
 */

import type { RowOutcome } from '@perennial/domain/delivery/migration/row/rules';
import { bucketOf } from '../checksum/bucket-sums.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { copyIn } from '../load/copy-in.ts';
import { ownRows } from '../mapping/ownership.ts';
import { encodeLine } from '../postgres/copy-text/encode.ts';
import { LineWriter } from '../postgres/copy-text/line-writer.ts';
import { ident, identList, qualified } from '../postgres/identifier.ts';
import { names } from '../postgres/names.ts';
import { textRows } from '../postgres/session.ts';
import { correcting, correctionsOf } from '../quarantine/corrections.ts';
import type { Differing } from '../verify/verify-source.ts';
import { type ApplyDelta, applyDelta, retryQuarantined } from './apply-delta.ts';
import type { OpenDelta, OpenTable } from './open-delta.ts';
import type { Change } from './ports.ts';
import { quarantinedKeys } from './quarantine.ts';
import { keyIn } from './rows-by-key.ts';

const stage = 'pg_temp.perennial_keys';
/** Rows re-synced per transaction. */
const batchSize = 2_000;

/** Whether the mapped row or one of its splits falls in a mismatched bucket. Assumed for rejected rows. */
const changedIn =
  ({ writes, hold }: OpenTable, differing: Differing) =>
  (outcome: RowOutcome): boolean => {
    if (outcome.kind !== 'written') return true;
    const [main] = writes;
    return [{ into: main.table, row: outcome.row }, ...outcome.splits].some(({ into, row }) => {
      const key = writes.find((write) => write.table === into)?.upsertKey.length ?? 0;
      const line = Buffer.from(encodeLine(row).slice(0, -1));
      return differing.get(into)?.has(bucketOf(line, 0, line.length, key, hold.buckets)) ?? false;
    });
  };

/** Stages each source row's target key, its source key, and whether it needs a re-sync. */
const stageKeys = async (
  { target, schema }: OpenDelta,
  table: OpenTable,
  job: ApplyDelta,
  differing: Differing | undefined,
): Promise<void> => {
  const [main] = table.writes;
  const { run, name } = table.hold;
  const isChanged = differing === undefined ? () => false : changedIn(table, differing);
  const asWritten = correcting(table.spec, await correctionsOf({ target, run, name, spec: table.spec }));
  await target.query(`DROP TABLE IF EXISTS ${stage}`);
  await target.query(
    `CREATE TEMP TABLE perennial_keys AS SELECT ''::text AS perennial_source, true AS perennial_again, ${identList(main.upsertKey)}
     FROM ${qualified(schema, main.table)} WITH NO DATA`,
  );
  const copy = copyIn(target, `${stage} (perennial_source, perennial_again, ${identList(main.upsertKey)})`);
  const pieces: Buffer[] = [];
  const lines = new LineWriter(({ bytes }) => void pieces.push(bytes));
  const places = table.spec.key.map((column) => table.spec.columns.indexOf(column));
  for await (const batch of job.source.read(table.spec, {}, job.signal)) {
    batch.each((row) => {
      const written = asWritten(row);
      const outcome = table.mapper.map(written);
      // A manual correction applies until the source row changes.
      const again = written === row && isChanged(outcome);
      // A rejected row has no target key.
      if (outcome.kind !== 'written' && !again) return;
      lines.text(JSON.stringify(keyIn(table.spec, places, row)));
      lines.text(again ? 't' : 'f');
      for (const i of main.upsertKey.keys())
        lines.text(outcome.kind === 'written' ? (outcome.row[i] ?? null) : null);
      lines.end();
    });
    for (const piece of pieces.splice(0)) await copy.write(piece);
  }
  lines.flush();
  for (const piece of pieces) await copy.write(piece);
  await copy.end();
  await target.query(`ANALYZE ${stage}`);
};

const sameKey = ({ writes: [main] }: OpenTable): string =>
  main.upsertKey.map((column) => `t.${ident(column)} = k.${ident(column)}`).join(' AND ');

/** Queues rows missing from the source as pending deletes, which run once nothing references them. */
const dropVanished = async ({ target, schema }: OpenDelta, table: OpenTable): Promise<number> => {
  const { hold, writes } = table;
  const [main] = writes;
  const key = main.upsertKey.map((column) => `format('%s', t.${ident(column)})`).join(', ');
  const { rowCount } = await target.query(
    `INSERT INTO perennial.delta_pending (run, name, target_key)
     SELECT $1, $2, jsonb_build_array(${key}) FROM ${qualified(schema, main.table)} t
     WHERE ${ownRows(main.shared)} AND NOT EXISTS (SELECT FROM ${stage} k WHERE ${sameKey(table)}) ON CONFLICT DO NOTHING`,
    [hold.run, hold.name],
  );
  return rowCount ?? 0;
};

const missed = async ({ target, schema }: OpenDelta, table: OpenTable): Promise<Change[]> => {
  const [main] = table.writes;
  const rows = await textRows(
    target,
    `SELECT perennial_source FROM ${stage} k WHERE perennial_again OR NOT EXISTS (SELECT FROM ${qualified(schema, main.table)} t WHERE ${sameKey(table)} AND ${ownRows(main.shared)})`,
  );
  // A quarantined row may have vanished as well.
  const held = await quarantinedKeys(target, table.hold, table.spec.key, 'all');
  const keys = new Map(
    [...rows.map(([json]) => names(json)), ...held].map((key) => [JSON.stringify(key), key]),
  );
  return [...keys.values()].map((key) => ({ table: table.spec.table, key, op: 'touched' }));
};

/**
 * `tables` are plan names; `differing` has the mismatched buckets of tables without capture. Returns the
 * number of re-synced rows.
 */
export const compareKeys = async (
  delta: OpenDelta,
  job: ApplyDelta,
  tables: readonly string[],
  differing: ReadonlyMap<string, Differing> = new Map(),
): Promise<number> => {
  let found = 0;
  for (const table of delta.tables.filter(({ name }) => tables.includes(name))) {
    await stageKeys(delta, table, job, differing.get(table.name));
    found += await inTransaction(delta.target, () => dropVanished(delta, table));
    const late = await missed(delta, table);
    found += late.length;
    for (let at = 0; at < late.length; at += batchSize)
      await applyDelta(delta, job, late.slice(at, at + batchSize));
    await delta.target.query(`DROP TABLE ${stage}`);
  }
  for (let more = found > 0; more;) {
    const results = await retryQuarantined(delta, job);
    more = results.some(({ written, removed }) => written + removed > 0);
  }
  return found;
};
