import { isAgent } from '@perennial/domain/desk/ticket/access';
import type { Envelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import { giveCommand } from './give-command.ts';
import { newPlaceOf } from './move.ts';
import { slaFrom } from './stricter-sla.ts';

/** Adds the new place and, to a requester's answer, the clocks that it may start. */
export const completeCorrection = async (
  deps: Pick<UseCaseDeps, 'store' | 'command' | 'now'>,
  scope: Scope,
  ticket: TicketRecord,
  envelope: Pick<Envelope<'correct'>, 'body' | 'receivedAt'>,
): Promise<Envelope<'correct'>['body']> => {
  const body = { ...envelope.body };
  const place = await newPlaceOf(deps.store, scope, ticket, body);
  if (place) body.move = { place, from: { site: ticket.site, module: ticket.module } };
  if (!isAgent(scope)) {
    const { impact = ticket.impact, urgency = ticket.urgency } = body;
    const moved = { ...ticket, module: place?.module ?? ticket.module };
    const sla =
      (body.impact ?? body.urgency) &&
      (await slaFrom(
        deps,
        vendorOf(scope),
        moved,
        envelope.receivedAt,
        ({ matrix }) => matrix[impact][urgency],
      ));
    body.byRequester = { ...(sla && { sla }) };
  }
  return body;
};

/** Sends an agent's correction, or a requester's answer to one of the ticket's questions. */
export const correctTicket = async (
  deps: Pick<UseCaseDeps, 'store' | 'command' | 'now'>,
  scope: Scope,
  ticket: TicketRecord,
  envelope: Envelope<'correct'>,
): Promise<TicketRecord> =>
  giveCommand(deps, ticket, { ...envelope, body: await completeCorrection(deps, scope, ticket, envelope) });
