/** Re-measures the row-level claims of a report. */

import { mirrorState } from '@perennial/connectors/database/delivery/mirror-state';
import { verifyCount } from '@perennial/connectors/database/verify/verify-count';
import { verifySince } from '@perennial/connectors/database/verify/verify-since';
import type { Jobs } from '@perennial/domain/delivery/migration/job/rules';
import { limitsOfEarlierRun } from '@perennial/domain/delivery/migration/reconciliation/earlier-run';
import type { Accounting } from '@perennial/domain/delivery/migration/reconciliation/rules';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import { newest } from '@perennial/domain/delivery/migration/report/scope';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import { accountLoad, remeasureSqlTotals } from '../migration/accounting/account.ts';
import type { StepDeps } from '../migration/deps.ts';
import { loadName } from '../migration/open-run.ts';
import { openTable } from '../migration/open-table.ts';
import { quarantineCheck } from '../migration/quarantine-check.ts';
import { laterWritesNow, measuredNow } from '../migration/record-measured.ts';
import { reverseStalls, stalledChecks } from '../migration/reverse-stalls.ts';
import type { OpenRun } from '../migration/run-context.ts';
import { invariantsOf } from '../migration/verify-invariants.ts';
import { checksOf } from '../migration/verify-table.ts';
import { proveCoverage } from './prove-coverage.ts';
import { proveDeep } from './prove-deep.ts';
import { proveDelivery } from './prove-delivery.ts';
import { jobsOf } from './prove-jobs.ts';

type Proof = Jobs['prove']['answers'];
type TableResult = CheckResult & { table: string };

const { signal } = new AbortController();

/** Compares the current source and target. */
const proveLoad = async (run: OpenRun): Promise<Proof> => {
  const results: TableResult[] = [];
  const beside: TableResult[] = [];
  for (const { name: table } of run.plan.tables) {
    const { spec } = await openTable(run, table);
    results.push(...(await checksOf(run, table, { signal })).map((check) => ({ ...check, table })));
    // The report's count refers to a frozen source; before the freeze this proves nothing.
    const count = await verifyCount({
      run: run.run,
      name: table,
      source: run.source,
      spec,
      target: run.target,
    });
    beside.push({ ...count, table }, { ...(await quarantineCheck(run, table)), table });
  }
  const accounted = await accountLoad(run, { load: loadName });
  const invariants = [...(await invariantsOf(run)), ...accounted.checks];
  return {
    results: [...results, ...invariants],
    measured: [...(await measuredNow(run, [...results, ...beside], invariants)), ...accounted.measured],
  };
};

/**
 * Verifies the cutover state in a system that has been used since. Invariants are re-run only if no user has
 * written; otherwise they follow from the migrated rows being unchanged.
 */
const proveSealed = async (run: OpenRun, ended: boolean): Promise<Proof> => {
  const results: TableResult[] = [];
  let written = 0;
  for await (const job of jobsOf(run, { ended })) {
    const sealed = await verifySince(job);
    written += sealed.written;
    results.push(...sealed.results.map((check) => ({ ...check, table: job.name })));
  }
  const accounted = written === 0 ? await remeasureSqlTotals(run, loadName) : { checks: [], measured: [] };
  const invariants = written === 0 ? [...(await invariantsOf(run)), ...accounted.checks] : [];
  return {
    results: [...results, ...invariants, ...(ended ? await stalledChecks(run) : await reverseStalls(run))],
    measured: [
      ...(await measuredNow(run, results, invariants)),
      ...accounted.measured,
      // The counts are final only once the run has ended.
      ...(ended ? [await laterWritesNow(run)] : []),
    ],
  };
};

const accountingLimits = async (
  { reports }: StepDeps,
  run: OpenRun,
  { tenant, no }: { tenant: string; no: string },
  fresh: readonly Measured[],
): Promise<Accounting['limits']> => {
  const stored = await reports.measured(tenant, no, 'accounting');
  const accounting = newest([...stored, ...fresh], 'accounting')?.accounting;
  if (accounting?.amounts) return accounting.limits;
  const { plan } = run;
  const totals = newest(await reports.measured(tenant, no, 'totals'), 'totals')?.totals ?? [];
  const mapping = { plan, source: await run.sourceInfo(), target: await run.targetInfo() };
  const unaccounted = accounting ? [] : (plan.queries ?? []);
  return [
    ...unaccounted.map(({ name }) => asEvidence(msg('accounting.absent', { name }))),
    ...limitsOfEarlierRun(mapping, accounting, totals),
  ];
};

export const prove = async (
  deps: StepDeps,
  run: OpenRun,
  { inService, deep, ...of }: Jobs['prove']['asks'] & { tenant: string },
): Promise<Proof> => {
  const mirror = run.plan.target.kind === 'mysql' ? await mirrorState(run.target) : undefined;
  // A staging database that was lost has no tables. The delivery's proof says so.
  const hasRows = !mirror || (mirror.stage !== 'cleared' && mirror.tables.length > 0);
  const proofs = [
    ...(hasRows ? [await (inService ? proveSealed(run, inService.ended) : proveLoad(run))] : []),
    ...(mirror ? [await proveDelivery(deps, run, { ...of, deep })] : []),
  ];
  const [results, measured] = [proofs.flatMap((one) => one.results), proofs.flatMap((one) => one.measured)];
  const { results: covered, coverage } = await proveCoverage(deps, run, { ...of, inService, deep });
  coverage.limits.unshift(...(await accountingLimits(deps, run, of, measured)));
  const compared = deep && hasRows ? await proveDeep(run, inService) : [];
  return { results: [...results, ...covered, ...compared], measured, coverage };
};
