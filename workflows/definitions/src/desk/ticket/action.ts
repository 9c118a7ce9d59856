/** Decides whether all commands of an action are allowed, each in the state that the one before it leaves. */
import { type AnyEnvelope, commandsOf } from '@perennial/domain/desk/ticket/commands/rules';
import { msg } from '@perennial/messages/plain';
import { type Refusal, refusal } from './allow.ts';
import { apply } from './apply.ts';
import type { TicketState } from './state.ts';

export const actionRefusal = (state: TicketState, envelope: AnyEnvelope): Refusal | undefined => {
  if (!envelope.following) return refusal(state, envelope);
  if ((envelope.plannedSeq ?? state.record.seq) !== state.record.seq)
    return { code: 'revision.conflict', ...msg('ticket.changedMeanwhile'), details: {} };

  const now = Math.max(envelope.receivedAt, state.lastCommandAt);
  let current = state;
  const commands = commandsOf(envelope);
  for (const command of commands) {
    const refused = refusal(current, command);
    // No command needs the state after the last one.
    if (refused || command === commands.at(-1)) return refused;
    current = apply(current, { type: 'command', envelope: command }, now);
  }
  return undefined;
};
