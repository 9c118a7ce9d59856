/** Stores check results and ledger counts for the report, without row values. */
import {
  countLaterWrites,
  createLaterWrites,
} from '@perennial/connectors/database/delta/reverse/later-writes';
import { ruleTotals } from '@perennial/connectors/database/ledger/rule-totals';
import { type TableTotals, totalsOf } from '@perennial/connectors/database/ledger/totals';
import { quarantinedByRule } from '@perennial/connectors/database/quarantine/by-rule';
import type { Measured, ReportCheck } from '@perennial/domain/delivery/migration/report/rules';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { briefEvidence } from '../../platform/flow/capped.ts';
import type { StepDeps } from './deps.ts';
import { loadName } from './open-run.ts';
import type { OpenRun } from './run-context.ts';

type Run = { tenant: string; no: string; load: string };

export const reportCheck = ({ level, id, verdict, ...result }: CheckResult): ReportCheck => ({
  level,
  id,
  verdict,
  ...briefEvidence(result),
});

type Ledger = Pick<Measured, 'rows' | 'held' | 'rules'>;

/** For each table of `totals`. */
export const ledgerOf = async (
  { target, run }: Pick<OpenRun, 'target' | 'run'>,
  totals: readonly TableTotals[],
): Promise<Map<string, Ledger>> => {
  const held = Map.groupBy(await quarantinedByRule(target, run), ({ name }) => name);
  const rules = Map.groupBy(await ruleTotals(target, run), ({ name }) => name);
  return new Map(
    totals.map(({ name, read, written, quarantined, merged }) => [
      name,
      {
        rows: {
          read: Number(read),
          written: Number(written),
          quarantined: Number(quarantined),
          merged: Number(merged),
        },
        held: (held.get(name) ?? []).map(({ name: _, ...rows }) => rows),
        rules: (rules.get(name) ?? []).map(({ name: _, ...counts }) => counts),
      },
    ]),
  );
};

/** Stores checks that cover all tables. */
export const recordChecks = (
  { reports }: Pick<StepDeps, 'reports'>,
  { tenant, no, load, part, checks }: Run & Pick<Measured, 'part'> & { checks: readonly CheckResult[] },
): Promise<void> =>
  reports.note(tenant, no, [{ load, part, table: '', at: Date.now(), checks: checks.map(reportCheck) }]);

export type TableCheck = CheckResult & { table: string };

export const measuredTables = (
  ledger: ReadonlyMap<string, Ledger>,
  load: string,
  results: readonly TableCheck[],
): Measured[] => {
  const at = Date.now();
  return [...Map.groupBy(results, ({ table }) => table)].map(([table, checks]) => ({
    load,
    part: 'table',
    table,
    at,
    checks: checks.map(reportCheck),
    ...ledger.get(table),
  }));
};

const tablesOf = async (run: OpenRun, load: string, results: readonly TableCheck[]): Promise<Measured[]> => {
  const totals = await totalsOf(run.target, run.run, [...new Set(results.map(({ table }) => table))]);
  return measuredTables(await ledgerOf(run, totals), load, results);
};

export const recordTables = async (
  { reports }: Pick<StepDeps, 'reports'>,
  run: OpenRun,
  { tenant, no, load }: Run,
  results: readonly TableCheck[],
): Promise<void> => reports.note(tenant, no, await tablesOf(run, load, results));

/** Counts post-cutover writes by table and outcome. */
export const laterWritesNow = async ({ target, run }: Pick<OpenRun, 'target' | 'run'>): Promise<Measured> => {
  await createLaterWrites(target);
  const later = (await countLaterWrites(target, run)).map(({ name, ...one }) => ({ table: name, ...one }));
  return { load: loadName, part: 'later-writes', table: '', at: Date.now(), checks: [], later };
};

/** Builds the measurements of a re-verified load without storing them. */
export const measuredNow = async (
  run: OpenRun,
  results: readonly TableCheck[],
  invariants: readonly CheckResult[],
): Promise<Measured[]> => [
  ...(await tablesOf(run, loadName, results)),
  {
    load: loadName,
    part: 'invariants',
    table: '',
    at: Date.now(),
    checks: invariants.map(reportCheck),
  },
];
