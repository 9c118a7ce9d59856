/** A fleet upgrade, from plan validation to the final review. */

import { inParts, joined, type Part } from '@perennial/domain/flow/parts/rules';
import { restoredSignal } from '@perennial/domain/flow/restore-hold/rules';
import { type UpgradeCommand, upgradeCommands } from '@perennial/domain/upgrade/run/commands/rules';
import { upgradeRefusals } from '@perennial/domain/upgrade/run/refusals/rules';
import type { UpgradeRecord } from '@perennial/domain/upgrade/run/rules';
import {
  CancellationScope,
  continueAsNew,
  defineQuery,
  defineSignal,
  setHandler,
  workflowInfo,
} from '@temporalio/workflow';
import { type MissingSigners, type Outcome, outcomeSignal, signersSignal } from '../approval/contract.ts';
import { withStaticDetails } from '../flow/describe.ts';
import { eventLoop } from '../flow/event-loop.ts';
import { handleCommands } from '../flow/handle-commands.ts';
import { planPhase } from '../flow/plan-phase.ts';
import { withRunId } from '../flow/with-run-id.ts';
import { type SiteStatusReport, type SlotReport, siteSignal, slotSignal } from '../site-upgrade/contract.ts';
import { type WaveStatusReport, waveSignal } from '../wave/contract.ts';
import { refusalOf, whatOf } from './allow.ts';
import { apply, begin } from './apply.ts';
import { attributesOf } from './attributes.ts';
import { recordQuery, reflushSignal, type UpgradeInput, type UpgradeResult } from './contract.ts';
import { nextDeadline } from './deadlines.ts';
import { detailsOf } from './details.ts';
import { recordsOf, startWork } from './start-work.ts';
import type { ReducerEvent, WorkflowState } from './state.ts';

export const upgrade = (input: UpgradeInput, ...parts: Part[]): Promise<UpgradeResult> => {
  const outside = CancellationScope.current();
  // Cancellation is handled as an abort, so that every site stops safely first.
  return CancellationScope.nonCancellable(() => run(joined(input, parts), outside));
};

const run = async (input: UpgradeInput, outside: CancellationScope): Promise<UpgradeResult> => {
  const { workflowId, firstExecutionRunId } = workflowInfo();
  const begun = input.carried
    ? withRunId(input.carried)
    : begin(input, { id: workflowId, runId: firstExecutionRunId });
  const { no } = begun.record;
  const { state, feed, wake, runLoop } = eventLoop<WorkflowState, ReducerEvent>(begun, {
    apply,
    nextDeadline,
    details: (current, now) => withStaticDetails(detailsOf(current, now)),
    attributes: attributesOf,
    name: no,
    historyLimit: 400,
  });
  outside.cancelRequested.catch(() => feed({ type: 'cancelled' }));
  handleCommands<WorkflowState, UpgradeCommand, keyof typeof upgradeRefusals>({
    names: upgradeCommands,
    code: 'upgrade.refused',
    refusals: upgradeRefusals,
    state,
    take: (command) => feed({ type: 'command', command }),
    refusalOf,
    whatOf,
  });
  setHandler(defineSignal<[Outcome]>(outcomeSignal), (outcome) => feed({ type: 'approval', outcome }));
  setHandler(defineSignal<[MissingSigners]>(signersSignal), (missing) => feed({ type: 'signers', missing }));
  setHandler(defineSignal<[WaveStatusReport]>(waveSignal), (told) => feed({ type: 'wave', told }));
  setHandler(defineSignal<[SiteStatusReport]>(siteSignal), (told) => feed({ type: 'site', told }));
  setHandler(defineSignal<[SlotReport]>(slotSignal), (slot) => feed({ type: 'slot', slot }));
  setHandler(defineSignal<[UpgradeCommand]>(restoredSignal), (command) => {
    if (command.name === 'pause' && !refusalOf(state(), command)) feed({ type: 'command', command });
  });
  setHandler(defineSignal(reflushSignal), () => feed({ type: 'reflush' }));
  setHandler(defineQuery<UpgradeRecord>(recordQuery), () => state().record);

  const { startDue, idle } = startWork({ state, feed, wake });
  const end = await runLoop({
    startDue,
    idle,
    isEnded: ({ record, tell, asking, sending }) =>
      record.outcome !== undefined && tell.length + asking.length + sending.length === 0,
    plan: ({ record }) => planPhase(record),
    project: ({ record, events }) => recordsOf(state()).projectUpgrade(...inParts({ record, events })),
  });
  if (end === 'full') return continueAsNew<typeof upgrade>(...inParts({ ...input, carried: state() }));
  return { no, outcome: state().record.outcome ?? 'aborted' };
};
