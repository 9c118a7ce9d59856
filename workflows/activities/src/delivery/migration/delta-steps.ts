import { unfreezeDatabase } from '@perennial/connectors/database/cutover/freeze';
import { switchListed } from '@perennial/connectors/database/cutover/suspend-triggers';
import { activeTables } from '@perennial/connectors/database/delta/lazy-delta';
import { CannotFollow } from '@perennial/connectors/database/delta/ports';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { totalsOf } from '@perennial/connectors/database/ledger/totals';
import { suspendCycles } from '@perennial/connectors/database/target/constraints';
import type {
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import { lookupsOf } from '@perennial/domain/delivery/migration/expression/lookup';
import { isReadAgain } from '@perennial/domain/delivery/migration/plan/delta-method';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, evidenceIn, msg, sentences } from '@perennial/messages/message';
import { applyRound, miscountedTables, recordBaselines, tablesWithGaps } from './capture-gaps.ts';
import { accountsOf } from './counts-of.ts';
import type { StepDeps } from './deps.ts';
import type { Heartbeat } from './heartbeat.ts';
import { refreshDerived } from './mapping/refresh-derived.ts';
import { snapshotTargetLookups } from './mapping/target-lookups.ts';
import { applyCaptured, type Following, openChanges, withChanges } from './open-changes.ts';
import {
  loadName,
  type RunRef,
  skipping,
  stepOfRun,
  stepOfTarget,
  withoutSurvey,
  withSource,
} from './open-run.ts';
import { type Compared, changedOf, compareWithSource, type Watching } from './repair-tables.ts';
import { reconcileTables, rereadTables } from './reread-tables.ts';
import { cascadedPlans } from './reseal-cascaded.ts';
import type { OpenRun } from './run-context.ts';
import { passed, stepResultOf } from './step-result.ts';
import { resumeTargetTriggers, suspendTargetTriggers } from './target-triggers.ts';

type DeltaSteps = Pick<MigrationStepActivities, 'startDelta' | 'applyDelta' | 'stopDelta' | 'lastDelta'>;

const resultOf = ({ name, open: { table }, check }: Compared): CheckResult & { table: string } => {
  const { differing: _, ...result } = check;
  const looked = [...new Set(lookupsOf(table).map((one) => one.table))].join(', ');
  const remedy = msg('run.touchRows', { lookups: looked, table: table.from });
  const isStale = check.verdict === 'failed' && looked !== '';
  return { ...result, ...(isStale && asEvidence(sentences(evidenceIn(check), remedy))), table: name };
};

/** During the freeze: repairs uncaptured changes in these tables and compares them again. */
const settle = async (run: OpenRun, following: Following, names: readonly string[], watching: Watching) => {
  let found = await compareWithSource(run, names, watching);
  let rows = 0;
  /** Returns whether any table was written. */
  const writeBy = async (write: typeof rereadTables): Promise<boolean> => {
    const done = await write(run, changedOf(found), watching.signal);
    if (done.names.length === 0) return false;
    // These inserts and deletes may have unblocked rows of other tables.
    await applyCaptured(run, following, watching);
    const again = [...new Set([...done.names, ...(await cascadedPlans(run)).map(({ name }) => name)])];
    found = [
      ...found.filter(({ name }) => !again.includes(name)),
      ...(await compareWithSource(run, again, watching)),
    ];
    rows += done.rows;
    return true;
  };
  await writeBy(rereadTables);
  // Keyless rows are inserted after their parents and deleted before them.
  await writeBy(reconcileTables);
  // Remaining differences were blocked by keyless rows or caused by a cascade in the target.
  await writeBy(rereadTables);
  return { checks: found.map(resultOf), rows };
};

/** Counts are stored in the workflow history, so omit tables that cannot have changed since the load. */
const changedAccounts = async (run: OpenRun) => {
  const active = await activeTables(run.target, run.run);
  return (await accountsOf(run)).filter(({ name }) => active.has(name));
};

const start = async (run: OpenRun, following: Following): Promise<StepResult> => {
  await following.changes.begin();
  await createLedger(run.target);
  // Once rows have been copied, the source as it is now says nothing about what was missed since.
  if ((await totalsOf(run.target, run.run)).length === 0) await recordBaselines(run, following);
  const followed = following.logged.length + following.dated.length;
  return passed({ counts: { followed, ...(following.usesSlot ? { slot: 1 } : {}) } });
};

/** An invariant may have failed only because a table without change capture is out of date. */
const hasFailedInvariant = async ({ reports }: StepDeps, { tenant, no }: RunRef): Promise<boolean> =>
  (await reports.measured(tenant, no, 'invariants')).some(
    ({ load, checks }) => load === loadName && checks.some(({ verdict }) => verdict === 'failed'),
  );

const round = async (run: OpenRun, watching: Watching, refreshesAll: boolean): Promise<StepResult> => {
  const { applied, lagMs } = await applyRound(run, watching);
  const refreshed = await refreshDerived(run, watching, refreshesAll);
  const counts = { applied: applied + refreshed, lagMs, caughtUp: 1 };
  return passed({ counts, accounts: await changedAccounts(run) });
};

const lastRound = async (run: OpenRun, following: Following, watching: Watching): Promise<StepResult> => {
  const info = await run.sourceInfo();
  await snapshotTargetLookups(run);
  const unproven = new Set([
    ...(await tablesWithGaps(run, following)),
    ...run.plan.tables.filter((table) => isReadAgain(run.plan, table, info)),
  ]);
  const { applied, lagMs } = await applyCaptured(run, following, watching);
  for (const table of await cascadedPlans(run)) unproven.add(table);
  const others = following.logged.filter((table) => !unproven.has(table));
  for (const table of await miscountedTables(run, others)) unproven.add(table);
  const names = run.plan.tables.filter((table) => unproven.has(table)).map(({ name }) => name);
  const { checks, rows } = await settle(run, following, names, watching);
  const all = {
    counts: { applied: applied + rows, lagMs, caughtUp: 1, compared: names.length },
    accounts: await changedAccounts(run),
  };
  return checks.length === 0 ? passed(all) : stepResultOf(checks, all);
};

/** A capture setup error needs a person, not a retry. */
const follow = async (run: OpenRun, work: () => Promise<StepResult>): Promise<StepResult> => {
  // A cutover that was backed out has enabled the target's triggers.
  await switchListed(run.target, run.run, 'DISABLE');
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof CannotFollow)) throw error;
    return stepResultOf([{ level: 'L0', id: 'delta', verdict: 'failed', ...asEvidence(error.text) }]);
  }
};

/** A step that applies changes. Foreign keys that close a cycle are dropped first, before the target's schema is read. */
const syncStep = (
  deps: StepDeps,
  of: RunRef,
  work: (run: OpenRun, beats: Heartbeat) => Promise<StepResult>,
): Promise<StepResult> =>
  stepOfTarget(deps, skipping(of, 'sizes', 'objects'), async (target, beats, reached) => {
    await suspendCycles(target.target, target);
    return withSource(target, (run) => {
      reached();
      return follow(run, () => work(run, beats));
    });
  });

export const deltaSteps = (deps: StepDeps): DeltaSteps => ({
  startDelta: (of) =>
    stepOfRun(deps, withoutSurvey(of), async (run) => {
      // An earlier run that was rolled back has left the target frozen.
      await unfreezeDatabase(run.target);
      await suspendTargetTriggers(run);
      return run.plan.loadOnly
        ? passed()
        : follow(run, () => withChanges(run, (following) => start(run, following)));
    }),
  applyDelta: (of) =>
    syncStep(deps, of, async (run, beats) => round(run, beats, await hasFailedInvariant(deps, of))),
  lastDelta: (of) =>
    syncStep(deps, of, (run, beats) => withChanges(run, (following) => lastRound(run, following, beats))),
  stopDelta: (of) =>
    stepOfTarget(deps, withoutSurvey(of), async (target, _, reached) => {
      // First, so that the target is left in order even if the source is gone.
      await resumeTargetTriggers(target);
      if (target.plan.loadOnly) return passed();
      await withSource(target, async (run) => {
        reached();
        await (await openChanges(run)).changes.end();
      });
      return passed();
    }),
});
