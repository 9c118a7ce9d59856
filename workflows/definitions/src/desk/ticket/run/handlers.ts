/** The updates, signals and query of the ticket workflow. */

import { type AnyEnvelope, actionUpdate, type Handover } from '@perennial/domain/desk/ticket/commands/rules';
import {
  type Completion,
  completeSignal,
  type TicketRecord,
} from '@perennial/domain/desk/ticket/record/rules';
import { commandNames } from '@perennial/domain/desk/ticket/rules';
import { workflowBehind } from '@perennial/domain/platform/flow/identity/rules';
import { messageOf } from '@perennial/messages/plain';
import {
  defineQuery,
  defineSignal,
  defineUpdate,
  patched,
  setHandler,
  workflowInfo,
} from '@temporalio/workflow';
import { type Outcome, outcomeSignal } from '../../../platform/approval/contract.ts';
import { refusalFailure } from '../../../platform/flow/refusal.ts';
import { requireTarget } from '../../../platform/flow/require-target.ts';
import { actionRefusal } from '../action.ts';
import { isApplied, type Refusal, refuseForOpenDuties } from '../allow.ts';
import { type CommandResult, flushUpdate, recordQuery, recoverSignal, reflushSignal } from '../contract.ts';
import type { Machine } from './machine.ts';
import { acceptDuringDuty, patchOf } from './patches.ts';

const refuse = (refused: Refusal | undefined): void => {
  if (refused) throw refusalFailure(refused.code, messageOf(refused), refused.details);
};

const validate = ({ state }: Machine, command: AnyEnvelope): void => {
  requireTarget(state.record, command);
  if (!isApplied(state, command)) refuse(actionRefusal(state, command));
};

/** After a reset, the store may have another event under the number. Unconfirmed events are compared when they are written. */
const isOwnEvent = ({ state }: Machine, { storedSeq, storedAt }: Handover): boolean =>
  storedAt === undefined ||
  (state.handedOver ?? []).some(({ seq, notedAt }) => seq === storedSeq && notedAt === storedAt);

/** Returns once the store or the caller has the command's events, so that the caller reads its own write. */
const handle = async (machine: Machine, command: AnyEnvelope): Promise<CommandResult> => {
  // Two commands may pass validation before either is applied.
  validate(machine, command);
  const { handover } = command;
  if (handover && isOwnEvent(machine, handover))
    machine.dispatch({ type: 'confirmed', seq: handover.storedSeq });
  if (!isApplied(machine.state, command)) {
    const patch = patchOf(machine.state, command);
    const beforePatch = patch !== undefined && !patched(patch);
    if (beforePatch && patch === acceptDuringDuty) refuse(refuseForOpenDuties(machine.state));
    machine.dispatch({ type: 'command', envelope: command, beforePatch });
  }
  const { seq } = machine.state.record;
  const projection = machine.state.flushedSeq < seq ? await machine.flushed(seq, handover) : undefined;
  const { rev } = machine.state.record;
  return { seq, rev, ...(projection && { projection: { ...projection, runId: workflowInfo().runId } }) };
};

const flush = async (machine: Machine): Promise<void> => {
  const { flushedSeq, record } = machine.state;
  if (flushedSeq < record.seq) await machine.flushed(record.seq);
};

export const setHandlers = (machine: Machine): void => {
  const validator = (command: AnyEnvelope): void => {
    requireTarget(machine.state.record, command);
    // Only here, because a validator is not replayed, and older histories have such commands.
    if ((command.handover?.storedSeq ?? 0) > machine.state.record.seq)
      throw refusalFailure('flow.unavailable', workflowBehind, { retryAfterS: 30 });
    validate(machine, command);
  };
  for (const name of [...commandNames, actionUpdate])
    setHandler(defineUpdate<CommandResult, [AnyEnvelope]>(name), (command) => handle(machine, command), {
      validator,
    });
  setHandler(defineSignal<[Outcome]>(outcomeSignal), (outcome) =>
    machine.dispatch({ type: 'approvalOutcome', outcome }),
  );
  setHandler(defineSignal(reflushSignal), () => machine.dispatch({ type: 'reflush' }));
  setHandler(defineSignal<[number]>(recoverSignal), (until) => machine.dispatch({ type: 'recover', until }));
  setHandler(defineSignal<[Completion]>(completeSignal), (values) =>
    machine.dispatch({ type: 'completed', values }),
  );
  setHandler(defineUpdate(flushUpdate), () => flush(machine));
  setHandler(defineQuery<TicketRecord>(recordQuery), () => machine.state.record);
};
