import type {
  CopyActivities,
  MigrationStepActivities,
} from '@perennial/definitions/delivery/migration/activities';
import { reconcile } from './accounting/reconcile.ts';
import { barrier } from './barrier.ts';
import { withCatchUp } from './catch-up-steps.ts';
import { checkLoad } from './check-load.ts';
import { checkSource } from './check-source.ts';
import { checkTarget } from './check-target.ts';
import { clearStaging } from './clear-staging.ts';
import { compareAll } from './compare-all.ts';
import { copyLane } from './copy-lane.ts';
import { copyTables } from './copy-tables.ts';
import { cutoverSteps } from './cutover-steps.ts';
import { withMysqlCutover } from './delivery/cutover-steps.ts';
import { deliver, withDelivery } from './delivery/steps.ts';
import { deltaSteps } from './delta-steps.ts';
import type { StepDeps } from './deps.ts';
import { discardLoad } from './discard-load.ts';
import { findLiveSystem } from './find-live-system.ts';
import { planTable } from './plan-table.ts';
import { endRehearsal, prepareRehearsal } from './prepare-rehearsal.ts';
import { probe } from './probe.ts';
import { profile } from './profile.ts';
import { withReload } from './reload/steps.ts';
import { reverseSteps } from './reverse-steps.ts';
import { rollbackSteps } from './rollback-steps.ts';
import { setPace } from './set-pace.ts';
import { withFileChecks } from './source-files.ts';
import { withTargetSchema } from './target-steps.ts';
import { verifyInvariants } from './verify-invariants.ts';
import { verifyTable } from './verify-table.ts';
import { verifyTables } from './verify-tables.ts';
import { verifyTouched } from './verify-touched.ts';
import { watchSlot } from './watch-slot.ts';

export const copyActivities = (deps: StepDeps): CopyActivities => ({
  planTable: planTable(deps),
  copyLane: copyLane(deps),
});

const engineSteps = (deps: StepDeps): MigrationStepActivities =>
  withTargetSchema(deps, {
    probe: probe(deps),
    profile: profile(deps),
    prepareRehearsal: prepareRehearsal(deps),
    endRehearsal: endRehearsal(deps),
    setPace: setPace(deps),
    copyTables: copyTables(deps),
    verifyTables: verifyTables(deps),
    checkLoad: checkLoad(deps),
    checkFiles: checkSource(deps),
    checkTarget: checkTarget(deps),
    reconcile: reconcile(deps),
    compareAll: compareAll(deps),
    verifyTable: verifyTable(deps),
    verifyInvariants: verifyInvariants(deps),
    verifyTouched: verifyTouched(deps),
    barrier: barrier(deps),
    deliver: deliver(deps),
    discardLoad: discardLoad(deps),
    clearStaging: clearStaging(deps),
    findLiveSystem: findLiveSystem(deps),
    watchSlot: watchSlot(deps),
    ...deltaSteps(deps),
    ...cutoverSteps(deps),
    ...reverseSteps(deps),
    ...rollbackSteps(deps),
  });

export const migrationSteps = (deps: StepDeps): MigrationStepActivities =>
  withFileChecks(
    deps,
    withReload(deps, withMysqlCutover(deps, withDelivery(deps, withCatchUp(deps, engineSteps(deps))))),
  );
