import { copySchema, dropSchema } from '@perennial/connectors/database/rehearsal/copy-schema';
import { suspendCycles } from '@perennial/connectors/database/target/constraints';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import { prepareTarget, unlessDdlRefused } from './complete-target.ts';
import type { StepDeps } from './deps.ts';
import { stepOfTarget, withoutSurvey, withSource } from './open-run.ts';
import { replacedLoads } from './reload/earlier-loads.ts';
import { passed } from './step-result.ts';

/** A copy of every table the plan writes to: like the live table, or as the plan's DDL creates it. */
export const prepareRehearsal =
  (deps: StepDeps): MigrationStepActivities['prepareRehearsal'] =>
  (of) =>
    unlessDdlRefused(
      stepOfTarget(deps, withoutSurvey(of), async (target, _, reached) => {
        const { plan, liveSchema: from, schema: to, run } = target;
        const beforeLoad = plan.createTarget?.beforeLoad;
        await copySchema(target.target, {
          from,
          to,
          tables: writtenTables(plan),
          run,
          plan: of.reloads ? `${of.planHash} ${of.reloads}` : of.planHash,
          replaced: await replacedLoads(target),
          existingRows: plan.existingRows,
          beforeLoad,
        });
        await withSource(target, prepareTarget);
        reached();
        await suspendCycles(target.target, target);
        return passed();
      }),
    );

export const endRehearsal =
  (deps: StepDeps): MigrationStepActivities['endRehearsal'] =>
  (of) =>
    stepOfTarget(deps, of, async (run, _, reached) => {
      reached();
      await dropSchema(run.target, { schema: run.schema, run: run.run });
      return passed();
    });
