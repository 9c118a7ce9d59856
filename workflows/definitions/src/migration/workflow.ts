/** One migration, from its plan to the end of hypercare or a rollback. */

import { inParts, joined, type Part } from '@perennial/domain/flow/parts/rules';
import { restoredSignal } from '@perennial/domain/flow/restore-hold/rules';
import { type MigrationCommand, migrationCommands } from '@perennial/domain/migration/run/commands/rules';
import { refusals } from '@perennial/domain/migration/run/refusals/rules';
import type { MigrationRecord } from '@perennial/domain/migration/run/rules';
import {
  CancellationScope,
  continueAsNew,
  defineQuery,
  defineSignal,
  patched,
  setHandler,
  workflowInfo,
} from '@temporalio/workflow';
import { type MissingSigners, type Outcome, outcomeSignal, signersSignal } from '../approval/contract.ts';
import { withStaticDetails } from '../flow/describe.ts';
import { eventLoop } from '../flow/event-loop.ts';
import { handleCommands } from '../flow/handle-commands.ts';
import { planPhase } from '../flow/plan-phase.ts';
import { withRunId } from '../flow/with-run-id.ts';
import { refusalOf, whatOf } from './allow.ts';
import { apply, begin } from './apply.ts';
import { attributesOf } from './attributes.ts';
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
import { detailsOf } from './details.ts';
import { projecting } from './project.ts';
import { recordsOf } from './records.ts';
import { sealReport } from './seal-report.ts';
import { startWork } from './start-work.ts';
import type { ReducerEvent, WorkflowState } from './state.ts';
import type { TableProgress } from './table-progress.ts';
import { upgraded } from './upgrade.ts';

export const migration = (input: MigrationInput, ...parts: Part[]): Promise<MigrationResult> => {
  const outside = CancellationScope.current();
  // Cancellation is handled as an event, so that the run can undo its work before ending.
  return CancellationScope.nonCancellable(() => run(joined(input, parts), outside));
};

const run = async (input: MigrationInput, outside: CancellationScope): Promise<MigrationResult> => {
  const { workflowId, firstExecutionRunId, taskQueue } = workflowInfo();
  const begun = input.carried
    ? withRunId(input.carried)
    : begin(input, { id: workflowId, runId: firstExecutionRunId });
  const { no } = begun.record;
  const { heartbeatMs = defaultHeartbeatMs } = input;
  const { state, feed, runLoop } = eventLoop<WorkflowState, ReducerEvent>(begun, {
    apply: (before, what, now) => apply(upgraded(before), what, now),
    nextDeadline,
    details: (current, now) => withStaticDetails(detailsOf(current, now)),
    attributes: ({ record }) => attributesOf(record),
    name: no,
    historyLimit: 300,
  });
  outside.cancelRequested.catch(() => feed({ type: 'cancelled' }));

  handleCommands<WorkflowState, MigrationCommand, keyof typeof refusals>({
    names: migrationCommands,
    code: 'migration.refused',
    refusals,
    state,
    take: (command) => feed({ type: 'command', command }),
    refusalOf,
    whatOf,
    judged: {
      has: ({ id }) => state().risks.every((r) => r.id !== id),
      refused: ({ id }) => {
        const unsigned = state().refusedRisks.find((r) => r.id === id);
        return unsigned && { refusal: 'risk.unsigned', why: unsigned.reason };
      },
    },
  });
  setHandler(defineSignal<[Outcome]>(outcomeSignal), (outcome) => feed({ type: 'approval', outcome }));
  setHandler(defineSignal<[MissingSigners]>(signersSignal), (missing) => feed({ type: 'signers', missing }));
  setHandler(defineSignal<[TableProgress]>(progressSignal), (progress) =>
    feed({ type: 'progress', progress }),
  );
  setHandler(defineSignal<[MigrationCommand]>(restoredSignal), (command) => {
    if (command.name === 'pause' && !refusalOf(state(), command)) feed({ type: 'command', command });
  });
  setHandler(defineSignal(reflushSignal), () => feed({ type: 'reflush' }));
  setHandler(defineQuery<MigrationRecord>(recordQuery), () => state().record);

  const records = recordsOf(begun.record);
  const { startDue, idle } = startWork({ state, feed, taskQueue, heartbeatMs, records });
  const end = await runLoop({
    startDue,
    idle,
    isEnded: ({ record, tell, asking }) =>
      record.outcome !== undefined && tell.length === 0 && asking.length === 0,
    isUrgent: ({ record }) => isAroundDowntime(record, Date.now()) && patched('one-run-per-freeze'),
    plan: ({ record }) => planPhase(record),
    project: projecting(records),
  });
  if (end === 'full') return continueAsNew<typeof migration>(...inParts({ ...input, carried: state() }));
  await sealReport(state().record, taskQueue);
  return { no, outcome: state().record.outcome ?? 'aborted' };
};
