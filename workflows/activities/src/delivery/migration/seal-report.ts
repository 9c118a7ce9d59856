import { totalsOf } from '@perennial/connectors/database/ledger/totals';
import type { MigrationReportActivities, RunRef } from '@perennial/definitions/delivery/migration/activities';
import { composeReport } from '@perennial/domain/delivery/migration/report/compose';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { ApplicationFailure, Context } from '@temporalio/activity';
import type { StepDeps } from './deps.ts';
import { loadName, withRun } from './open-run.ts';
import { laterWritesNow, ledgerOf } from './record-measured.ts';

/** After this many failed attempts the report uses the last stored measurements. */
const tries = 4;

/** Refreshes the counts, since rows may have been fixed or waived after the last check. */
const measureAgain = (deps: StepDeps, scope: Scope, of: RunRef): Promise<void> =>
  withRun(deps, { ...of, load: loadName }, async (run) => {
    const ledger = await ledgerOf(run, await totalsOf(run.target, run.run));
    const sources = await deps.reports.sources(scope, of.no);
    const known = sources?.measured ?? [];
    const changed = known.flatMap((measured) => {
      const now = measured.load === loadName ? ledger.get(measured.table) : undefined;
      const { rows, held, rules } = measured;
      return now && JSON.stringify(now) !== JSON.stringify({ rows, held, rules })
        ? [{ ...measured, ...now }]
        : [];
    });
    await deps.reports.note(of.tenant, of.no, [
      ...changed,
      ...(sources?.run.reverse ? [await laterWritesNow(run)] : []),
    ]);
  });

export const sealReport =
  (deps: StepDeps): MigrationReportActivities['sealReport'] =>
  async (of) => {
    const scope: Scope = { tenant: of.tenant, actor: systemActor, requestId: `report/${of.no}` };
    try {
      await measureAgain(deps, scope, of);
    } catch (error) {
      if (Context.current().info.attempt < tries) throw error;
    }
    const sources = await deps.reports.sources(scope, of.no);
    if (!sources) throw ApplicationFailure.nonRetryable(`there is no migration ${of.no}`, 'notFound');
    const { hash } = await deps.reports.seal(of.tenant, composeReport(sources, Date.now()));
    return { hash };
  };
