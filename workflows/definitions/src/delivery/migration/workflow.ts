/**
 * One data migration, from its plan to its signed report. workflows/README.md has its state diagram.
 *
 * After the command `start`, it passes through these phases. A finding blocks its phase until a person acts.
 *
 * 1. requirements, profile: check the connections and privileges, and look for bad data in the source.
 * 2. rehearsal, approval: load a scratch copy of the target, and have the plan signed.
 * 3. load, verify: copy the tables, the large ones in `copy-table` child workflows, and compare them with the source.
 *    A load-only run ends here, or after the customer has signed its reconciliation.
 * 4. delta, go-no-go: apply the source's later changes, while the cutover is signed and until a person calls it.
 * 5. cut-over, smoke: freeze the source, apply its last changes, verify, switch users over, and run the smoke checks.
 *    If a step fails or the freeze runs out, the steps so far are undone in reverse order (`cutover.ts`). Users are then
 *    on the old system again, and the run is blocked in go-no-go.
 * 6. hypercare: for a set time, replicate the new system's writes to the old one, so that a rollback loses none (`rollback.ts`).
 *
 * This file connects Temporal to a pure reducer, `apply.ts`. `allow.ts` validates commands, `advance.ts` changes the phase,
 * and `work.ts` lists each phase's activities.
 */

import {
  type MigrationCommand,
  migrationCommands,
} from '@perennial/domain/delivery/migration/run/commands/rules';
import { refusals } from '@perennial/domain/delivery/migration/run/refusals/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { inParts, joined, type Part } from '@perennial/domain/platform/flow/parts/rules';
import { restoredSignal } from '@perennial/domain/platform/flow/restore-hold/rules';
import {
  CancellationScope,
  continueAsNew,
  defineQuery,
  defineSignal,
  patched,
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
import { refusalDetail, refusalOf } from './allow.ts';
import { apply, initialState } from './apply.ts';
import { searchAttributes } from './attributes.ts';
import {
  defaultHeartbeatMs,
  type MigrationInput,
  type MigrationResult,
  progressSignal,
  recordQuery,
  reflushSignal,
} from './contract.ts';
import { isAroundDowntime } from './cutover.ts';
import { nextDeadline } from './deadlines.ts';
import { currentDetails } from './details.ts';
import { withChecksBeforeSignOff, withFullChecks, withLossSettledFirst } from './patches.ts';
import { readModelWriter } from './project.ts';
import { storeActivities } from './records.ts';
import { sealReport } from './seal-report.ts';
import { startWork } from './start-work.ts';
import type { ReducerEvent, WorkflowState } from './state.ts';
import type { TableProgress } from './table-progress.ts';

/** `parts` hold the rest of an input that is too large for one payload. */
export const migration = (input: MigrationInput, ...parts: Part[]): Promise<MigrationResult> => {
  const rootScope = CancellationScope.current();
  // Cancellation is handled as an event, so that the run can undo its work before ending.
  return CancellationScope.nonCancellable(() => run(joined(input, parts), rootScope));
};

const run = async (input: MigrationInput, rootScope: CancellationScope): Promise<MigrationResult> => {
  const { workflowId, firstExecutionRunId, taskQueue } = workflowInfo();
  const { heartbeatMs = defaultHeartbeatMs } = input;
  const initial = input.carried
    ? withRunId(input.carried)
    : initialState(input, { id: workflowId, runId: firstExecutionRunId });
  const { no } = initial.record;

  // The loop holds the state, and passes each dispatched event to the reducer.
  const { state, dispatch, runLoop } = eventLoop<WorkflowState, ReducerEvent>(initial, {
    apply: (before, event, now) =>
      apply(withLossSettledFirst(withChecksBeforeSignOff(withFullChecks(before), event), event), event, now),
    nextDeadline,
    details: (current, now) => withStaticDetails(currentDetails(current, now)),
    attributes: ({ record }) => searchAttributes(record),
    name: no,
    historyLimit: 300,
  });
  rootScope.cancelRequested.catch(() => dispatch({ type: 'cancelled' }));
  setHandlers({ state, dispatch });

  // Run the activities and child workflows that the state asks for, until the migration has an outcome.
  const records = storeActivities(initial.record);
  const { startDue, idle } = startWork({ state, dispatch, taskQueue, heartbeatMs, records });
  const end = await runLoop({
    startDue,
    idle,
    isEnded: ({ record, tell, asking }) =>
      record.outcome !== undefined && tell.length === 0 && asking.length === 0,
    isUrgent: ({ record }) => isAroundDowntime(record, Date.now()) && patched('one-run-per-freeze'),
    plan: ({ record }) => planPhase(record),
    project: readModelWriter(records),
  });
  if (end === 'history-full')
    return continueAsNew<typeof migration>(...inParts({ ...input, carried: state() }));

  await sealReport(state().record, taskQueue);
  return { no, outcome: state().record.outcome ?? 'aborted' };
};

const setHandlers = ({ state, dispatch }: LoopState<WorkflowState, ReducerEvent>): void => {
  // From people: one update for each command.
  handleCommands<WorkflowState, MigrationCommand, keyof typeof refusals>({
    names: migrationCommands,
    code: 'migration.refused',
    refusals,
    state,
    dispatch: (command) => dispatch({ type: 'command', command }),
    refusalOf,
    refusalDetail,
    // `accept-risk` returns only after an activity has checked its signature.
    activityValidation: {
      isDone: ({ id }) => state().risks.every((risk) => risk.id !== id),
      refused: ({ id }) => {
        const unsigned = state().refusedRisks.find((risk) => risk.id === id);
        return unsigned && { refusal: 'risk.unsigned', why: unsigned.reason };
      },
    },
  });

  // From the child workflows: approvals and table copies.
  setHandler(defineSignal<[Outcome]>(outcomeSignal), (outcome) => dispatch({ type: 'approval', outcome }));
  setHandler(defineSignal<[MissingSigners]>(signersSignal), (missing) =>
    dispatch({ type: 'signers', missing }),
  );
  setHandler(defineSignal<[TableProgress]>(progressSignal), (progress) =>
    dispatch({ type: 'progress', progress }),
  );

  // From recovery: pause after Perennial was restored from a backup, and write the record again.
  setHandler(defineSignal<[MigrationCommand]>(restoredSignal), (command) => {
    if (command.name === 'pause' && !refusalOf(state(), command)) dispatch({ type: 'command', command });
  });
  setHandler(defineSignal(reflushSignal), () => dispatch({ type: 'reflush' }));
  setHandler(defineQuery<MigrationRecord>(recordQuery), () => state().record);
};
