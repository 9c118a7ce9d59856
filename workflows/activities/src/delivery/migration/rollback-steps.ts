/** Steps that roll back or undo a switchover. The new system's writes are replicated back first. */

import { createCutover, fenced, undoAttempt } from '@perennial/connectors/database/cutover/fence';
import {
  type FreezeScope,
  freezeDatabase,
  unfreezeDatabase,
  writersOf,
} from '@perennial/connectors/database/cutover/freeze';
import { resealTable } from '@perennial/connectors/database/delta/reseal';
import {
  countLaterWrites,
  createLaterWrites,
} from '@perennial/connectors/database/delta/reverse/later-writes';
import { undoSideEffects } from '@perennial/connectors/database/delta/reverse/undo-side-effects';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg, sentences } from '@perennial/messages/message';
import { compareBack, withSides } from './compare-back.ts';
import { advanceSource } from './counters.ts';
import type { StepDeps } from './deps.ts';
import { freezeLimitMs } from './freeze-limit.ts';
import { returnLargeObjects } from './large-objects.ts';
import { withNewSystem } from './new-system.ts';
import { stepOfRun, withoutSurvey } from './open-run.ts';
import { openTable } from './open-table.ts';
import { isCapturing, oldSystem, openReversePlan } from './reverse-plan.ts';
import { lastReverseRound } from './reverse-steps.ts';
import type { OpenRun } from './run-context.ts';
import { passed, stepResultOf, withFindingsOf } from './step-result.ts';
import { rollbackFenceName } from './switch-over.ts';
import { checkUnmigrated, recheckUnmigrated } from './unmigrated.ts';
import { waitForWriters } from './wait-for-writers.ts';

type RollbackSteps = Pick<
  MigrationStepActivities,
  'checkReverse' | 'freezeTarget' | 'unfreezeTarget' | 'verifyReverse' | 'returnWrites'
>;
type Check = CheckResult & { table?: string };

const why = {
  held: msg('run.rejectedBySource'),
  listed: msg('run.notReplicated'),
} as const;

/**
 * Reports, by table, the writes that a rollback would lose; a late rollback's approval already covers them.
 * Otherwise returns a passing check with the number of captured writes.
 */
const unreplicatedChecks = async (run: OpenRun, late: boolean): Promise<Check[]> => {
  await createLaterWrites(run.target);
  const counts = await countLaterWrites(run.target, run.run);
  const found = counts.flatMap(({ name, state, rows }): Check[] =>
    state === 'carried' || late
      ? []
      : [
          {
            level: 'L0',
            id: `back.${state}`,
            table: name,
            verdict: 'failed',
            ...asEvidence(
              sentences(msg('run.writesStay', { rows, why: why[state] }), msg('run.laterWritesStay')),
            ),
          },
        ],
  );
  const rows = counts.reduce((sum, one) => sum + one.rows, 0);
  return found.length > 0
    ? found
    : [
        {
          level: 'L0',
          id: 'back.writes',
          verdict: 'passed',
          ...asEvidence(msg('run.writesSince', { rows })),
        },
      ];
};

/**
 * Tables whose post-cutover writes were all replicated. In the others, verification must still find the gap.
 */
const fullyReplicatedTables = async (run: OpenRun): Promise<string[]> => {
  const counts = await countLaterWrites(run.target, run.run);
  const kept = new Set(counts.filter(({ state }) => state !== 'carried').map(({ name }) => name));
  return counts.map(({ name }) => name).filter((name) => !kept.has(name));
};

/** Source tables into which rows have been replicated back. */
const receiving = async (run: OpenRun): Promise<string[]> => {
  const counts = await countLaterWrites(run.target, run.run);
  const names = new Set(counts.filter(({ state }) => state === 'carried').map(({ name }) => name));
  return run.plan.tables.filter(({ name }) => names.has(name)).map(({ from }) => from);
};

const scopeOf = ({ schema, plan }: OpenRun): FreezeScope => ({ schema, tables: writtenTables(plan) });

export const rollbackSteps = (deps: StepDeps): RollbackSteps => ({
  checkReverse: (of) =>
    stepOfRun(deps, withoutSurvey(of), async (run) =>
      withFindingsOf(
        of.late ? passed() : await checkUnmigrated(run),
        stepResultOf(await unreplicatedChecks(run, of.late)),
      ),
    ),
  freezeTarget: (of) =>
    stepOfRun(deps, withoutSurvey(of), async (run, { signal }) => {
      await createCutover(run.target);
      return withNewSystem(run, async (system) => {
        await fenced(run.target, rollbackFenceName(run), of.fence, () =>
          system.freeze(freezeLimitMs(run, of)),
        );
        return waitForWriters(msg('run.newSystem'), system.writers, signal);
      });
    }),
  unfreezeTarget: (of) =>
    stepOfRun(deps, withoutSurvey(of), async (run) => {
      await createCutover(run.target);
      await undoAttempt(run.target, rollbackFenceName(run), of.fence);
      await withNewSystem(run, (system) => system.unfreeze());
      return passed();
    }),
  verifyReverse: (of) =>
    stepOfRun(deps, of, async (run, beats) => {
      const { carried, broken } = await openReversePlan(run, of.late);
      const uncompared = (of.late ? [] : broken).map(
        ({ table: { name: table }, reason }): Check => ({
          level: 'L0',
          id: 'back.stalled',
          verdict: 'inconclusive',
          table,
          ...evidenceOf('reverse.stalled', { table, reason }),
        }),
      );
      const largeObjects = of.late ? [] : await returnLargeObjects(run);
      const compare = () =>
        withSides(run, beats, async (sides) => {
          const old = await oldSystem(run);
          await undoSideEffects({ ...sides, old }, carried, await receiving(run)).finally(() => old.close());
          await advanceSource(run, await receiving(run));
          return compareBack(run, sides, carried);
        });
      const compared = carried.length === 0 ? [] : await compare();
      const checks = [
        ...(await unreplicatedChecks(run, of.late)),
        ...uncompared,
        ...largeObjects,
        ...compared,
      ];
      return withFindingsOf(of.late ? passed() : await recheckUnmigrated(run), stepResultOf(checks));
    }),
  returnWrites: (of) =>
    stepOfRun(deps, withoutSurvey(of), async (run, beats) => {
      // Users were never switched, or their writes have been returned already.
      if (of.interrupted && !(await isCapturing(run))) return passed({ counts: { caughtUp: 1 } });
      await freezeDatabase(run.target, [], scopeOf(run));
      const still = await waitForWriters(msg('run.newSystem'), () => writersOf(run.target), beats.signal);
      if (still.verdict !== 'passed') return still;
      const answer = await lastReverseRound(run, beats);
      const largeObjects = stepResultOf(await returnLargeObjects(run));
      if (largeObjects.findings.length > 0) return largeObjects;
      await advanceSource(run, await receiving(run));
      for (const name of await fullyReplicatedTables(run)) {
        const { writes } = await openTable(run, name);
        await resealTable(run.target, { ...run, name, writes, signal: beats.signal });
      }
      await unfreezeDatabase(run.target);
      return answer;
    }),
});
