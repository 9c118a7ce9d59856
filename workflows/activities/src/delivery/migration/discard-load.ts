import { type Discarded, discardLoad as discard } from '@perennial/connectors/database/cutover/discard-load';
import { hasSwitched } from '@perennial/connectors/database/cutover/flip';
import { tablesWithVanishedRows } from '@perennial/connectors/database/cutover/vanished-rows';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { type TableTotals, totalsOf } from '@perennial/connectors/database/ledger/totals';
import { isRefusal } from '@perennial/connectors/database/target/run-ddl';
import { reasonOf } from '@perennial/connectors/errors';
import type {
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import { asEvidence, msg, type Text } from '@perennial/messages/message';
import { log } from '@temporalio/activity';
import type { StepDeps } from './deps.ts';
import { discardLargeObjects } from './large-objects.ts';
import { stepOfTarget, withSource } from './open-run.ts';
import { openTable } from './open-table.ts';
import { newChanges, openCapturePlan } from './reverse-plan.ts';
import type { OpenRun, OpenTarget } from './run-context.ts';
import { passed, stepResultOf } from './step-result.ts';

/** Somebody else's rows refer to loaded ones. */
const referenceCodes = ['23001', '23503'];
/** Somebody else's objects depend on what the run created. */
const dependencyCode = '2BP01';

const failed = (id: string, evidence: Text): StepResult =>
  stepResultOf([{ level: 'L0', id, verdict: 'failed', ...asEvidence(evidence) }]);

const referredTo = (tables: string): StepResult => failed('references', msg('run.loadReferred', { tables }));

/** The target's tables with a loaded row that the source has deleted or changed since. */
const lastCopiesIn = async (
  opened: OpenRun,
  totals: readonly TableTotals[],
  signal: AbortSignal,
): Promise<string[]> => {
  // Like a proof, the comparison allocates no new ids.
  const run = { ...opened, proving: { inService: false } };
  const tables: string[] = [];
  for (const { name } of totals.filter(({ written }) => written > 0n))
    tables.push(...(await tablesWithVanishedRows({ ...run, ...(await openTable(run, name)), name, signal })));
  return tables;
};

const removeLoad = async (
  target: OpenTarget,
  totals: readonly TableTotals[],
  signal: AbortSignal,
): Promise<Discarded> => {
  // With the source, the plan's tables are put in the order of their foreign keys.
  const { plan, lastCopies } = await withSource(target, async (run) => ({
    plan: run.plan,
    lastCopies: await lastCopiesIn(run, totals, signal),
  })).catch((error: unknown) => {
    signal.throwIfAborted();
    log.warn('failed to compare the load with the source; every loaded row is saved', {
      run: target.run,
      cause: reasonOf(error),
    });
    return { plan: target.plan, lastCopies: writtenTables(target.plan) };
  });
  const { run, schema } = target;
  return discard(target.target, { run, schema, tables: writtenTables(plan), lastCopies });
};

/** Removes what the run has loaded, unless the plan relies on restoring a backup. */
export const discardLoad =
  (deps: StepDeps): MigrationStepActivities['discardLoad'] =>
  (of) =>
    stepOfTarget(deps, of, async (run, { signal }, reached) => {
      reached();
      // Only a record from an old backup does not know of its cutover. The rows are the users' by now.
      if (await hasSwitched(run.target, run.run)) {
        await withSource(run, async (both) =>
          (await newChanges(both, await openCapturePlan(both, true))).end(),
        );
        return passed();
      }
      await createLedger(run.target);
      const totals = await totalsOf(run.target, run.run);
      // Restoring the target also removes the load from its ledger.
      if (run.plan.rollback?.strategy === 'restore' && totals.length > 0)
        return failed('restore', msg('run.restoreTarget'));
      try {
        const discarded = await removeLoad(run, totals, signal);
        if ('referring' in discarded) return referredTo(discarded.referring.join(', '));
        await discardLargeObjects(run);
        return passed({ counts: discarded });
      } catch (error) {
        if (!isRefusal(error)) throw error;
        if (referenceCodes.includes(error.code ?? '')) return referredTo(error.table ?? error.message);
        if (error.code !== dependencyCode) throw error;
        const message = evidenceOf('target.ddl.notRemoved', { reason: error.detail ?? error.message });
        return stepResultOf([{ level: 'L0', id: 'ddl', verdict: 'failed', ...message }]);
      }
    });
