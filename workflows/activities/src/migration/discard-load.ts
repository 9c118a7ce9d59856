import { discardLoad as discard } from '@perennial/connectors/database/cutover/discard-load';
import { hasSwitched } from '@perennial/connectors/database/cutover/flip';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { totalsOf } from '@perennial/connectors/database/ledger/totals';
import { isRefusal } from '@perennial/connectors/database/target/run-ddl';
import type { MigrationStepActivities } from '@perennial/definitions/migration/activities';
import { evidenceOf } from '@perennial/domain/migration/message';
import { english } from '@perennial/messages/message';
import type { StepDeps } from './deps.ts';
import { discardLargeObjects } from './large-objects.ts';
import { stepOfRun } from './open-run.ts';
import { newChanges, openCapturePlan } from './reverse-plan.ts';
import { passed, stepResultOf } from './step-result.ts';
import { writtenTables } from './written-tables.ts';

/** Somebody else's objects or rows depend on what the run created. */
const dependencyCodes = ['2BP01', '23001', '23503'];

/** Removes what the run has loaded, unless the plan relies on restoring a backup. */
export const discardLoad =
  (deps: StepDeps): MigrationStepActivities['discardLoad'] =>
  (of) =>
    stepOfRun(deps, of, async (run) => {
      // Only a record from an old backup does not know of its cutover. The rows are the users' by now.
      if (await hasSwitched(run.target, run.run)) {
        await (await newChanges(run, await openCapturePlan(run, true))).end();
        return passed();
      }
      await createLedger(run.target);
      const { strategy = 'truncate' } = run.plan.rollback ?? {};
      // Restoring the target also removes the load from its ledger.
      if (strategy === 'restore' && (await totalsOf(run.target, run.run)).length > 0)
        return stepResultOf([
          {
            level: 'L0',
            id: 'restore',
            verdict: 'failed',
            evidence: english('run.restoreTarget'),
          },
        ]);
      try {
        await discard(run.target, { run: run.run, schema: run.schema, tables: writtenTables(run.plan) });
        await discardLargeObjects(run);
        return passed();
      } catch (error) {
        if (!isRefusal(error) || !dependencyCodes.includes(error.code ?? '')) throw error;
        const message = evidenceOf('target.ddl.notRemoved', { reason: error.detail ?? error.message });
        return stepResultOf([{ level: 'L0', id: 'ddl', verdict: 'failed', ...message }]);
      }
    });
