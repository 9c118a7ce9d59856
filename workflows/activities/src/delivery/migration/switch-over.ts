/**
 * Moves users between the two systems. Two databases cannot commit together, so the statements are ordered such that the system
 * named by the alias is never frozen without a limit, wherever a link breaks.
 */

import { fenced, undoAttempt } from '@perennial/connectors/database/cutover/fence';
import type { CutoverRef, StepResult } from '@perennial/definitions/delivery/migration/activities';
import { tablesRead } from '@perennial/domain/delivery/migration/check/reads';
import { asEvidence, msg } from '@perennial/messages/message';
import { freezeLimitMs } from './freeze-limit.ts';
import { withNewSystem } from './new-system.ts';
import type { OpenRun } from './run-context.ts';
import { passed, stepResultOf } from './step-result.ts';

/** Rollbacks are fenced separately from cutovers. */
export const rollbackFenceName = ({ run }: OpenRun): string => `${run} rollback`;

const expired = (): StepResult => ({
  ...stepResultOf([{ level: 'L3', id: 'freeze', verdict: 'failed', ...asEvidence(msg('freeze.expired')) }]),
  freezeExpired: true,
});

export const hasBuiltInFreeze = ({ plan }: OpenRun): boolean => {
  const { freeze = [], unfreeze = [] } = plan.cutover ?? {};
  return freeze.length + unfreeze.length === 0;
};

/** Files have no freeze; the comparison that follows finds out whether they changed. */
export const freezeSource = async ({ source, plan }: OpenRun, limitMs?: number): Promise<void> =>
  source.freezing?.freeze(
    plan.cutover?.freeze,
    plan.tables.flatMap((table) => [...tablesRead(table)]),
    limitMs,
  );

/** Keeps the old system frozen. Returns the failure if its freeze has expired. */
export const holdSource = async (run: OpenRun, fence: number): Promise<StepResult | undefined> => {
  const { freezing } = run.source;
  return !freezing || (await fenced(run.target, run.run, fence, freezing.hold)) ? undefined : expired();
};

export const switchOver = async (run: OpenRun, fence: number): Promise<StepResult> => {
  await withNewSystem(run, (system) => system.switchOver(fence));
  return (await holdSource(run, fence)) ?? passed();
};

/** Undoes a cutover. After its deadline, returning the new system's writes is a new outage and gets a full limit. */
export const undoSwitchOver = async (run: OpenRun, of: CutoverRef): Promise<StepResult> => {
  await undoAttempt(run.target, run.run, of.fence);
  const leftMs = freezeLimitMs(run, of) ?? 0;
  const limitMs = leftMs > 0 ? leftMs : run.plan.cutover?.freezeMs;
  if (limitMs !== undefined) await run.source.freezing?.limit(limitMs);
  await withNewSystem(run, (system) => system.undoSwitchOver(of.fence));
  return passed();
};

/** Ends a rollback whose comparison has passed, unless the new system has reopened since. */
export const switchBack = async (run: OpenRun, fence: number, rollbackFence: number): Promise<StepResult> => {
  // The plan's own statements may not be repeatable, so they are left to the `unfreeze` step.
  const isBuiltIn = hasBuiltInFreeze(run);
  return withNewSystem(run, (system) =>
    fenced(run.target, rollbackFenceName(run), rollbackFence, async () => {
      if (isBuiltIn && !(await system.hasFreezeExpired())) await run.source.freezing?.unfreeze();
      if (await system.switchBack(fence)) return passed();
      // This attempt or an interrupted one may have reopened the old system.
      if (isBuiltIn) await freezeSource(run);
      return expired();
    }),
  );
};
