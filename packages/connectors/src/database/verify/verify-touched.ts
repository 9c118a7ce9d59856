/**
 * Incremental verification during the freeze: reads only the rows written, by anyone, since the last full
 * verification. Together with the unchanged rows they must match the ledger.
 */
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import { createLedger } from '../ledger/tables.ts';
import { sumsOfTables, type TableTotals, totalsOf } from '../ledger/totals.ts';
import { laterRowsOfTables, tableFingerprints, verifiedOfTables } from '../ledger/verified.ts';
import { accountsCheck, type Compared, noneDiffers, sumsCheck, type VerifyTable } from './verify-table.ts';
import { verifyWhole } from './verify-whole.ts';

/** Needs no mapper, so a batch of jobs holds little memory. */
export type TouchedJob = Omit<VerifyTable, 'mapper'>;

/** `read`: rows written since the last whole verification. */
type Touched = Compared & { name: string; read: number };

/** The target tables that agree with the ledger. */
const compareTouched = async (
  { target, run, schema }: TouchedJob,
  jobs: readonly TouchedJob[],
): Promise<Touched[]> => {
  const targets = new Map(jobs.map(({ name, writes }) => [name, writes.map(({ table }) => table)]));
  const verified = await verifiedOfTables(target, run, [...targets.keys()]);
  const sums = await sumsOfTables(target, run, targets);
  const madeOf = await tableFingerprints(target, schema, [...targets.values()].flat());
  const candidates = jobs.flatMap(({ name, writes, signal, beat }) =>
    writes.flatMap(({ table, columns, upsertKey, shared }) => {
      const { since, tables } = verified.get(name) ?? {};
      const [untouched, expected] = [tables?.get(table), sums.get(name)?.get(table)];
      if (!since || !untouched || !expected || untouched.madeOf !== madeOf.get(table)) return [];
      const summing = { keyColumns: upsertKey.length, buckets: expected.sums.length };
      const spec = { schema, table, columns, shared, signal, beat, ...summing };
      return { name, spec, since, untouched, expected };
    }),
  );
  const found = await laterRowsOfTables(target, candidates);
  return candidates.flatMap(({ name, spec: { table }, untouched, expected }, i) => {
    const later = found[i];
    if (later === undefined || later.untouched !== untouched.rows) return [];
    if (expected.without(untouched.sums).differing(later.sums).length > 0) return [];
    return { name, table, expected, rows: later.untouched + later.rows, differing: [], read: later.rows };
  });
};

/** The checks of a whole verification, and one that says what was read for them. Undefined if anything disagrees. */
const checksOf = (
  { writes, level }: TouchedJob,
  touched: readonly Touched[],
  totals: TableTotals | undefined,
): CheckResult[] | undefined => {
  if (touched.length !== writes.length || totals === undefined) return undefined;
  const accounts = accountsCheck(totals, touched[0]?.rows ?? 0);
  if (accounts.verdict === 'failed') return undefined;
  if (level === 'L0') return [accounts];
  const evidence = msg('verify.reread', { rows: touched.reduce((sum, { read }) => sum + read, 0) });
  return [
    accounts,
    sumsCheck(touched),
    ...(level === 'L2' ? [noneDiffers] : []),
    { level: 'L1', id: 'touched', verdict: 'passed', ...asEvidence(evidence) },
  ];
};

/**
 * Verifies tables of one run with a few queries for all of them. Undefined for a table that has to be read in full, because
 * it was not verified before or differs.
 */
export const verifyTouchedTables = async (
  jobs: readonly TouchedJob[],
  totals: ReadonlyMap<string, TableTotals>,
): Promise<(CheckResult[] | undefined)[]> => {
  const [first] = jobs;
  if (!first) return [];
  const touched = Map.groupBy(await compareTouched(first, jobs), ({ name }) => name);
  return jobs.map((job) => checksOf(job, touched.get(job.name) ?? [], totals.get(job.name)));
};

/** Reads the table in full if necessary, so that the differing rows are named. */
export const verifyTouched = async (job: VerifyTable): Promise<CheckResult[]> => {
  await createLedger(job.target);
  const totals = await totalsOf(job.target, job.run, [job.name]);
  const [checks] = await verifyTouchedTables([job], new Map(totals.map((one) => [one.name, one])));
  return checks ?? verifyWhole(job);
};
