import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError, httpStatus } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import { envelopeOf } from '../../ticket/actions/envelope.ts';
import { giveCommand } from '../../ticket/actions/give-command.ts';

/** Acknowledges the ticket as of `receivedAt`, unless it is past that. Returns whether it did. */
export const acknowledgeTicket = async (
  deps: Pick<UseCaseDeps, 'store' | 'command' | 'now'>,
  { actor, requestId }: Scope,
  ticket: TicketRecord,
  receivedAt: number,
): Promise<boolean> => {
  if (!ticket.next.includes('acknowledge')) return false;
  const head = {
    id: `acknowledge:${actor.id}:${receivedAt}`,
    actor,
    receivedAt,
    requestId,
    ...(actor.kind === 'person' && { selfAssign: true as const }),
  };
  try {
    await giveCommand(deps, ticket, envelopeOf('acknowledge', head, {}));
    return true;
  } catch (e) {
    // Somebody else was faster.
    if (e instanceof DomainError && httpStatus[e.code] === 409) return false;
    throw e;
  }
};
