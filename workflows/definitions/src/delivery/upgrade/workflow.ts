/**
 * One release installed at many sites, from its plan to the final review. workflows/README.md has its state diagram.
 *
 * After the command `start`, it passes through these phases. A finding blocks its phase until a person acts.
 *
 * 1. impact: check each site against the release, and divide the sites into waves.
 * 2. rehearsal: upgrade a staging site or a scratch copy and roll it back, in a `site-upgrade` child workflow.
 * 3. approval, notice: have the plan signed, notify the customers, and wait for the notice period.
 * 4. rollout: run the waves one after another. Each is a `wave` child workflow, with a `site-upgrade` for each site.
 *    A site waits for its maintenance window, is backed up, upgraded and verified, and rolls back if it fails while offline.
 *    When more sites of a wave roll back than the plan allows (by default none), the wave stops: sites that are under way
 *    finish, no other goes offline, and upgraded sites keep the new version. A person then retries, rolls back or aborts.
 * 5. review: report the sites that need manual recovery, and close.
 *
 * This file connects Temporal to a pure reducer, `apply.ts`. `allow.ts` validates commands, `advance.ts` changes the phase,
 * and `waves.ts` starts and stops the waves.
 */

import { type UpgradeCommand, upgradeCommands } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import { upgradeRefusals } from '@perennial/domain/delivery/upgrade/run/refusals/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { inParts, joined, type Part } from '@perennial/domain/platform/flow/parts/rules';
import { restoredSignal } from '@perennial/domain/platform/flow/restore-hold/rules';
import {
  CancellationScope,
  continueAsNew,
  defineQuery,
  defineSignal,
  setHandler,
  workflowInfo,
} from '@temporalio/workflow';
import {
  type MissingSigners,
  type Outcome,
  outcomeSignal,
  signersSignal,
} from '../../platform/approval/contract.ts';
import { withStaticDetails } from '../../platform/flow/describe.ts';
import { eventLoop, type LoopState } from '../../platform/flow/event-loop.ts';
import { handleCommands } from '../../platform/flow/handle-commands.ts';
import { planPhase } from '../../platform/flow/plan-phase.ts';
import { withRunId } from '../../platform/flow/with-run-id.ts';
import { type SiteStatusReport, type SlotReport, siteSignal, slotSignal } from '../site-upgrade/contract.ts';
import { type WaveStatusReport, waveSignal } from '../wave/contract.ts';
import { refusalDetail, refusalOf } from './allow.ts';
import { apply, initialState } from './apply.ts';
import { searchAttributes } from './attributes.ts';
import { recordQuery, reflushSignal, type UpgradeInput, type UpgradeResult } from './contract.ts';
import { nextDeadline } from './deadlines.ts';
import { currentDetails } from './details.ts';
import { withPilotGate } from './patches.ts';
import { startWork, storeActivities } from './start-work.ts';
import type { ReducerEvent, WorkflowState } from './state.ts';

/** `parts` hold the rest of an input that is too large for one payload. */
export const upgrade = (input: UpgradeInput, ...parts: Part[]): Promise<UpgradeResult> => {
  const rootScope = CancellationScope.current();
  // Cancellation is handled as an abort, so that every site stops safely first.
  return CancellationScope.nonCancellable(() => run(joined(input, parts), rootScope));
};

const run = async (input: UpgradeInput, rootScope: CancellationScope): Promise<UpgradeResult> => {
  const { workflowId, firstExecutionRunId } = workflowInfo();
  const initial = input.carried
    ? withRunId(input.carried)
    : initialState(input, { id: workflowId, runId: firstExecutionRunId });
  const { no } = initial.record;

  // The loop holds the state, and passes each dispatched event to the reducer.
  const { state, dispatch, wake, runLoop } = eventLoop<WorkflowState, ReducerEvent>(initial, {
    apply: (before, event, now) => apply(withPilotGate(before), event, now),
    nextDeadline,
    details: (current, now) => withStaticDetails(currentDetails(current, now)),
    attributes: searchAttributes,
    name: no,
    historyLimit: 400,
  });
  rootScope.cancelRequested.catch(() => dispatch({ type: 'cancelled' }));
  setHandlers({ state, dispatch });

  // Run the activities and child workflows that the state asks for, until the upgrade has an outcome.
  const { startDue, idle } = startWork({ state, dispatch, wake });
  const end = await runLoop({
    startDue,
    idle,
    isEnded: ({ record, tell, asking, sending }) =>
      record.outcome !== undefined && tell.length + asking.length + sending.length === 0,
    plan: ({ record }) => planPhase(record),
    project: ({ record, events }) => storeActivities(state()).projectUpgrade(...inParts({ record, events })),
  });
  if (end === 'history-full')
    return continueAsNew<typeof upgrade>(...inParts({ ...input, carried: state() }));

  return { no, outcome: state().record.outcome ?? 'aborted' };
};

const setHandlers = ({ state, dispatch }: LoopState<WorkflowState, ReducerEvent>): void => {
  // From people: one update for each command.
  handleCommands<WorkflowState, UpgradeCommand, keyof typeof upgradeRefusals>({
    names: upgradeCommands,
    code: 'upgrade.refused',
    refusals: upgradeRefusals,
    state,
    dispatch: (command) => dispatch({ type: 'command', command }),
    refusalOf,
    refusalDetail,
  });

  // From the child workflows: approvals, waves, the rehearsal's site, and sites that were postponed.
  setHandler(defineSignal<[Outcome]>(outcomeSignal), (outcome) => dispatch({ type: 'approval', outcome }));
  setHandler(defineSignal<[MissingSigners]>(signersSignal), (missing) =>
    dispatch({ type: 'signers', missing }),
  );
  setHandler(defineSignal<[WaveStatusReport]>(waveSignal), (report) => dispatch({ type: 'wave', report }));
  setHandler(defineSignal<[SiteStatusReport]>(siteSignal), (report) => dispatch({ type: 'site', report }));
  setHandler(defineSignal<[SlotReport]>(slotSignal), (slot) => dispatch({ type: 'slot', slot }));

  // From recovery: pause after Perennial was restored from a backup, and write the record again.
  setHandler(defineSignal<[UpgradeCommand]>(restoredSignal), (command) => {
    if (command.name === 'pause' && !refusalOf(state(), command)) dispatch({ type: 'command', command });
  });
  setHandler(defineSignal(reflushSignal), () => dispatch({ type: 'reflush' }));
  setHandler(defineQuery<UpgradeRecord>(recordQuery), () => state().record);
};
