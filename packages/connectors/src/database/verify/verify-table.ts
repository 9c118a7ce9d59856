/** Verifies a loaded table: exact counts, then checksums, then the differing rows and columns. */
import type { VerifyLevel } from '@perennial/domain/delivery/migration/plan/rules';
import type { RowMapper } from '@perennial/domain/delivery/migration/row/rules';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, type Message, msg, multiline, sentences, toField } from '@perennial/messages/message';
import type pg from 'pg';
import type { BucketSums } from '../checksum/bucket-sums.ts';
import { type Difference, type FindDifferences, findDifferences } from '../checksum/find-differences.ts';
import { readSumsInHalves } from '../checksum/read-halves.ts';
import { readSums } from '../checksum/read-sums.ts';
import { sumsOf, totalsOf } from '../ledger/totals.ts';
import { inSnapshot } from '../ledger/transaction.ts';
import type { ReadSpec, SourcePort, WriteSpec } from '../ports.ts';
import { textRows } from '../postgres/session.ts';
import { correctionsOf } from '../quarantine/corrections.ts';
import { refusedRows } from '../quarantine/refused-rows.ts';
import { settledRows } from '../quarantine/settled-rows.ts';

export type VerifyTable = {
  run: string;
  name: string;
  level: VerifyLevel;
  source: SourcePort;
  spec: ReadSpec;
  mapper: RowMapper;
  target: pg.Client;
  /** Opens another session of the target, to read a large table faster. */
  connect?: () => Promise<pg.Client>;
  schema: string;
  writes: readonly [WriteSpec, ...WriteSpec[]];
  merges: boolean;
  signal: AbortSignal;
  beat?: (rows: number) => void;
};

/** Maximum differences listed in the evidence; all are counted. */
const named = 20;

export const describe = (difference: Difference): Message => {
  const row = { table: difference.table, key: difference.key };
  if (difference.kind !== 'changed')
    return msg(difference.kind === 'missing' ? 'verify.rowMissing' : 'verify.rowExtra', row);
  const text = (value: string | null): string => (value === null ? 'NULL' : JSON.stringify(value));
  const { column, actual, expected } = difference;
  return msg('verify.valueDiffers', { ...row, column, actual: text(actual), expected: text(expected) });
};

/** Source keys of the quarantined rows. */
const quarantinedKeys = async ({ target, run, name, spec }: VerifyTable): Promise<Set<string>> => {
  if (spec.key.length === 0) return new Set();
  const rows = await textRows(
    target,
    `SELECT ${spec.key.map((_, i) => `coalesce(decoded->>$${i + 3}, '')`).join(', ')} FROM perennial.quarantine
     WHERE run = $1 AND name = $2 AND state <> 'fixed'`,
    [run, name, ...spec.key],
  );
  return new Set(rows.map((row) => row.join('\t')));
};

/** Valid for one scan. Empty if no row is quarantined or corrected, which enables the byte-copy fast path. */
const quarantined = async (job: VerifyTable): Promise<Pick<FindDifferences, 'asWritten'>> => {
  const { columns, key } = job.spec;
  const [corrections, keys] = [await correctionsOf(job), await quarantinedKeys(job)];
  const keyless = key.length === 0 ? await Array.fromAsync(refusedRows(job)) : [];
  if (corrections.length + keys.size + keyless.length === 0) return {};
  const { asWritten } = settledRows(corrections, keyless);
  const keyAt = key.map((column) => columns.indexOf(column));
  return {
    asWritten: (row) =>
      keys.has(keyAt.map((at) => String(row[at] ?? '')).join('\t')) ? undefined : asWritten(row),
  };
};

export const rowsIn = (found: readonly Difference[]): number =>
  new Set(found.map(({ table, key }) => JSON.stringify([table, ...key]))).size;

/** Summarises the differences without revealing any values. */
export const summaryOf = (found: readonly Difference[], more: number): Message => {
  const groups = Map.groupBy(found, (one) =>
    JSON.stringify([one.kind, one.table, one.kind === 'changed' && one.column]),
  );
  const parts = [...groups.values()].flatMap(({ 0: one, length: count }) => {
    if (one === undefined) return [];
    if (one.kind === 'changed')
      return msg('verify.countChanged', { count, column: `${one.table}.${one.column}` });
    return msg(one.kind === 'missing' ? 'verify.countMissing' : 'verify.countExtra', {
      count,
      table: one.table,
    });
  });
  if (more > 0) parts.push(msg('verify.more', { more }));
  // `sentences` alone would omit the comma after a name that ends like a sentence.
  return { ...sentences(...parts), message: parts.map(({ message }) => message).join(', ') };
};

/** The copy's upper key bound, or undefined once changes have been applied (chunk 0 exists). */
const boundOf = async ({ target, run, name }: VerifyTable): Promise<string[] | undefined> => {
  const [row] = await textRows(
    target,
    `SELECT bound FROM perennial.copy_table t WHERE run = $1 AND name = $2
       AND NOT EXISTS (SELECT FROM perennial.chunk c WHERE c.run = t.run AND c.name = t.name AND c.no = 0)`,
    [run, name],
  );
  const bound: unknown = JSON.parse(row?.[0] ?? 'null');
  return Array.isArray(bound) ? bound.map(String) : undefined;
};

export type Compared = { table: string; expected: BucketSums; rows: number; differing: number[] };
export type Totals = Awaited<ReturnType<typeof totalsOf>>[number];
export type Sums = { totals: Totals; compared: Compared[] } | { notEnded: Message };

/** Compares each target table with the ledger. Returns `notEnded` if the load is incomplete. */
export const compareSums = async (job: VerifyTable): Promise<Sums> => {
  const { run, name, target, connect, schema, writes, signal, beat } = job;
  const totals = (await totalsOf(target, run, [name]))[0];
  const tables = writes.map((write) => write.table);
  const sums = await sumsOf(target, run, name, tables);
  if (totals === undefined) return { notEnded: msg('verify.noRunLedger', { name }) };
  if (sums === undefined)
    return {
      notEnded: msg(totals.planned ? 'verify.chunks' : 'verify.chunksSoFar', {
        done: totals.done,
        chunks: totals.chunks,
      }),
    };
  const compared: Compared[] = [];
  for (const write of writes) {
    const expected = sums.get(write.table);
    if (expected === undefined) continue;
    const spec = {
      schema,
      shared: write.shared,
      table: write.table,
      columns: write.columns,
      keyColumns: write.upsertKey.length,
      buckets: expected.sums.length,
      signal,
      ...(beat === undefined ? {} : { beat }),
    };
    const actual = await (connect ? readSumsInHalves(target, connect, spec) : readSums(target, spec));
    const differing = expected.differing(actual.sums);
    compared.push({ table: write.table, expected, rows: actual.rows, differing });
  }
  return { totals, compared };
};

/** Re-reads the source to find the rows that cause checksum mismatches. */
export const findDifferingRows = async (
  job: VerifyTable,
  wrong: readonly Compared[],
  limit: number,
): Promise<{ found: Difference[]; more: number }> => {
  const { source, spec, mapper, target, schema, writes, merges, signal, beat } = job;
  const upTo = await boundOf(job);
  const all: { found: Difference[]; more: number } = { found: [], more: 0 };
  for (const { table, expected, differing } of wrong) {
    const write = writes.find((w) => w.table === table);
    if (write === undefined) continue;
    const part = await findDifferences({
      source,
      spec,
      mapper,
      target,
      schema,
      table,
      merges,
      signal,
      limit,
      differing,
      tables: writes.map((one) => one.table),
      shared: write.shared,
      columns: write.columns,
      keyColumns: write.upsertKey.length,
      buckets: expected.sums.length,
      ...(await quarantined(job)),
      ...(upTo === undefined ? {} : { upTo }),
      ...(beat === undefined ? {} : { beat }),
    });
    all.found = all.found.concat(part.found);
    all.more += part.more;
  }
  return all;
};

/** Every row read is accounted for, and the target has as many as were written. */
export const accountsCheck = (
  { read, written, quarantined, merged }: Totals,
  there: number,
): CheckResult & { verdict: 'passed' | 'failed' } => ({
  level: 'L0',
  id: 'counts',
  verdict: read === written + quarantined + merged && BigInt(there) === written ? 'passed' : 'failed',
  ...asEvidence(
    msg('verify.accountsAndTarget', {
      read: `${read}`,
      written: `${written}`,
      quarantined: `${quarantined}`,
      merged: `${merged}`,
      rows: there,
    }),
  ),
});

export const sumsCheck = (compared: readonly Compared[]): CheckResult => {
  const wrong = compared.filter((c) => c.differing.length > 0);
  const buckets = compared.reduce((sum, c) => sum + c.expected.sums.length, 0);
  return {
    level: 'L1',
    id: 'checksum',
    verdict: wrong.length === 0 ? 'passed' : 'failed',
    ...asEvidence(
      wrong.length === 0
        ? msg('verify.sumsMatch', {
            buckets,
            tables: compared.map(({ rows, table }) => msg('verify.rowsOf', { rows, table })),
          })
        : sentences(
            ...wrong.map((c) =>
              msg('verify.sumsDiffer', {
                differing: c.differing.length,
                total: c.expected.sums.length,
                table: c.table,
              }),
            ),
          ),
    ),
  };
};

export const noneDiffers: CheckResult = {
  level: 'L2',
  id: 'rows',
  verdict: 'passed',
  ...asEvidence(msg('verify.allMatch')),
};

/** Reloading does not help if the target computes the column that differs. */
const withFormulaHint = (
  summary: Message,
  { writes }: VerifyTable,
  found: readonly Difference[],
): Message => {
  const columns = writes.flatMap(({ table, computed = [] }) =>
    computed.filter((column) =>
      found.some((one) => one.kind === 'changed' && one.table === table && one.column === column),
    ),
  );
  if (columns.length === 0) return summary;
  const remedy = msg('scope.otherFormula', { columns: columns.join(', ') });
  return msg('list.withRemedy', { summary, remedy });
};

/** Turns compared checksums into check results, up to the plan's verification level. */
export const checksFromSums = async (job: VerifyTable, sums: Sums): Promise<CheckResult[]> => {
  const { level } = job;
  if ('notEnded' in sums)
    return [{ level: 'L0', id: 'counts', verdict: 'inconclusive', ...asEvidence(sums.notEnded) }];
  const { totals, compared } = sums;
  const results: CheckResult[] = [accountsCheck(totals, compared[0]?.rows ?? 0)];
  if (level === 'L0') return results;
  results.push(sumsCheck(compared));
  if (level === 'L1') return results;
  const wrong = compared.filter((c) => c.differing.length > 0);
  if (wrong.length === 0) return [...results, noneDiffers];
  const { found, more } = await findDifferingRows(job, wrong, named);
  if (found.length === 0) {
    const evidence = asEvidence(msg('verify.reload'));
    return [...results, { level: 'L2', id: 'rows', verdict: 'failed', ...evidence }];
  }
  results.push({
    level: 'L2',
    id: 'rows',
    verdict: 'failed',
    ...asEvidence(
      multiline([
        ...found.slice(0, named).map(describe),
        ...(more > 0 ? [msg('verify.more', { more })] : []),
      ]),
    ),
    ...toField('summary', withFormulaHint(summaryOf(found, more), job, found)),
  });
  return results;
};

/**
 * An unfinished load is `inconclusive`, as is any check that depends on one that could not run. Database
 * errors are thrown, since they say nothing about the data.
 */
export const verifyTable = async (job: VerifyTable): Promise<CheckResult[]> =>
  checksFromSums(job, await inSnapshot(job.target, () => compareSums(job)));
