/** The ticket's reducer: (state, event, now) -> next state. It does not modify the old state. */

import { type AnyEnvelope, commandsOf } from '@perennial/domain/desk/ticket/commands/rules';
import { nextCommands } from '@perennial/domain/desk/ticket/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { handleOpened, handleOutcome, handleSignalSent } from './approval.ts';
import { approvalDue } from './approval-due.ts';
import { handleCall } from './calls.ts';
import { changesBetween } from './changes.ts';
import { endClocks, syncClocks } from './clocks.ts';
import { assign } from './commands/assign.ts';
import { awaitReply, customerMessage } from './commands/messages.ts';
import { handle } from './commands/registry.ts';
import type { TicketInput } from './contract.ts';
import { fireDeadlines, nextDeadline } from './deadlines.ts';
import { type Draft, draftOf } from './draft.ts';
import { lastWritersAfter } from './last-writers.ts';
import { trackPauses } from './pauses.ts';
import { handlePlans } from './settle-clocks.ts';
import { type ReducerEvent, rememberedCommands, type TicketState, type WriteEvent } from './state.ts';
import { handleChecks, handleRollback } from './verification.ts';
import { applyWrite, isWriteEvent } from './writes.ts';

/** The state a ticket starts from; `record` is what intake stored. */
export const initialState = ({ record, terms }: TicketInput): TicketState => ({
  record,
  terms,
  pauses: [],
  toPlan: [],
  events: [],
  flushedSeq: record.seq,
  reflush: false,
  wanted: {},
  commandIds: [],
  lastCommandAt: record.openedAt,
});

/** The state must be plain JSON, because continue-as-new serialises it. */
const copy = ({ terms, ...state }: TicketState): TicketState => ({
  ...JSON.parse(JSON.stringify(state)),
  // Not copied: it is large, and only ever replaced as a whole.
  terms,
});

type Change = Exclude<ReducerEvent, WriteEvent>;

const command = (draft: Draft, envelope: AnyEnvelope, beforePatch = false): void => {
  const { state, now } = draft;
  // The time at which intake received the command, clamped between the previous command and now.
  const at = Math.min(Math.max(envelope.receivedAt, state.lastCommandAt), now);
  state.lastCommandAt = at;
  if (state.commandIds.at(-1) !== envelope.id)
    state.commandIds = [...state.commandIds, envelope.id].slice(-rememberedCommands);
  const written = state.events.length;
  if (beforePatch && envelope.name === 'messages') customerMessage(draft, envelope.body, at, awaitReply);
  else handle({ ...draft, beforePatch }, envelope, at);
  if (envelope.selfAssign && state.record.assignee === undefined)
    assign(draft, { assignee: envelope.actor.id }, at);
  if (envelope.copied) for (const event of state.events.slice(written)) event.data.copied = true;
  const writers = lastWritersAfter(state.lastWriters ?? [], state.events.slice(written));
  if (writers.length > 0) state.lastWriters = writers;
  syncClocks(state);
};

const applyChange = (draft: Draft, event: Change): void => {
  switch (event.type) {
    case 'command':
      command(draft, event.envelope, event.beforePatch);
      return;
    case 'deadline':
      fireDeadlines(draft);
      return;
    case 'planned':
      handlePlans(draft, event.requests, event.plans);
      return;
    case 'checked':
      handleChecks(draft, event.attempt, event.results);
      return;
    case 'rolledBack':
      handleRollback(draft, event.attempt, event.outcome);
      return;
    case 'called':
      handleCall(draft, event.outcome);
      return;
    case 'approvalOpened':
      handleOpened(draft, event.no);
      return;
    case 'approvalOutcome':
      handleOutcome(draft, event.outcome);
      return;
    case 'approvalSignalled':
      handleSignalSent(draft, event.id);
      return;
  }
};

/** Attaches the changed fields to the first event of this step, or to the last earlier event if there is none. */
const noteChanges = (before: TicketState, after: TicketState): void => {
  const event = after.events.find((e) => e.seq > before.record.seq) ?? after.events.at(-1);
  const changes = changesBetween(before.record, after.record);
  if (event && changes.length > 0) event.changes = [...event.changes, ...changes];
};

export const apply = (before: TicketState, event: ReducerEvent, now: number): TicketState => {
  if (isWriteEvent(event)) return applyWrite(before, event);
  if (event.type === 'command' && event.envelope.following)
    return commandsOf(event.envelope).reduce(
      (state, envelope) => apply(state, { type: 'command', envelope }, now),
      before,
    );
  const state = copy(before);
  const by = event.type === 'command' ? event.envelope : undefined;
  const draft = draftOf(state, now, by?.actor ?? systemActor, by?.requestId);
  applyChange(draft, event);
  trackPauses(draft, before.record.state, by ? state.lastCommandAt : now);
  endClocks(state, before.record.state);
  const { record } = state;
  if (record.state !== 'resolved') {
    delete record.unreadSince;
    delete record.autoCloseSuspendedMs;
  }
  if (approvalDue(state)) record.needsApproval = true;
  else delete record.needsApproval;
  record.next = nextCommands(record);
  const deadline = nextDeadline(state);
  if (deadline) record.nextDeadline = deadline.at;
  else delete record.nextDeadline;
  noteChanges(before, state);
  return state;
};
