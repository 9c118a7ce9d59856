import { type Discarded, discardLoad as discard } from '@perennial/connectors/database/cutover/discard-load';
import { hasSwitched } from '@perennial/connectors/database/cutover/flip';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { type TableTotals, totalsOf } from '@perennial/connectors/database/ledger/totals';
import { isRefusal } from '@perennial/connectors/database/target/run-ddl';
import { reasonOf } from '@perennial/connectors/errors';
import type { MigrationStepActivities, StepResult } from '@perennial/definitions/migration/activities';
import { evidenceOf } from '@perennial/domain/migration/message';
import type { Plan } from '@perennial/domain/migration/plan/rules';
import { asEvidence, msg, type Text } from '@perennial/messages/message';
import { log } from '@temporalio/activity';
import { countSmallTables } from './count-small-tables.ts';
import type { StepDeps } from './deps.ts';
import { discardLargeObjects } from './large-objects.ts';
import { stepOfTarget, withSource } from './open-run.ts';
import { newChanges, openCapturePlan } from './reverse-plan.ts';
import type { OpenRun, OpenTarget } from './run-context.ts';
import { passed, stepResultOf } from './step-result.ts';
import { writtenTables } from './written-tables.ts';

/** Somebody else's rows refer to loaded ones. */
const referenceCodes = ['23001', '23503'];
/** Somebody else's objects depend on what the run created. */
const dependencyCode = '2BP01';

const failed = (id: string, evidence: Text): StepResult =>
  stepResultOf([{ level: 'L0', id, verdict: 'failed', ...asEvidence(evidence) }]);

const referredTo = (tables: string): StepResult => failed('references', msg('run.loadReferred', { tables }));

/** The target's tables whose source has fewer rows than were read from it. */
const shrunkTables = async (run: OpenRun, totals: readonly TableTotals[]): Promise<string[]> => {
  const read = new Map(totals.map((one) => [one.name, one.read]));
  const counts = await countSmallTables(run, run.plan.tables);
  const tables: Plan['tables'] = [];
  for (const table of run.plan.tables) {
    const expected = read.get(table.name) ?? 0n;
    if (expected === 0n) continue;
    const rows =
      counts.get(table.name) ?? (await run.source.count({ table: table.from, columns: [], key: [] }));
    if (rows < expected) tables.push(table);
  }
  return writtenTables({ ...run.plan, tables });
};

const removeLoad = async (target: OpenTarget, totals: readonly TableTotals[]): Promise<Discarded> => {
  // With the source, the plan's tables are put in the order of their foreign keys.
  const { plan, lastCopies } = await withSource(target, async (run) => ({
    plan: run.plan,
    lastCopies: await shrunkTables(run, totals),
  })).catch((error: unknown) => {
    log.warn('failed to count the source; every loaded row is saved', {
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
    stepOfTarget(deps, of, async (run, _, reached) => {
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
        const discarded = await removeLoad(run, totals);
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
