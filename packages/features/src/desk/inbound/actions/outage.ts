/** Raises a ticket whose outage was confirmed, and links the reports of one outage. */

import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isUnresolved, listLimits } from '@perennial/domain/desk/ticket/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { mailMessages } from '@perennial/messages/mail';
import { readerLocale } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../../deps.ts';
import { giveCommand } from '../../ticket/actions/give-command.ts';
import { linkTickets } from '../../ticket/actions/relate.ts';
import { slaFrom } from '../../ticket/actions/stricter-sla.ts';
import { isRefusal, vendorScope } from './deps.ts';

/** The P1 clocks start when the message arrived. A target that is due sooner, or was missed, stays. */
export const raisingToP1 = async (
  deps: UseCaseDeps,
  message: InboundMessage,
  ticket: TicketRecord,
): Promise<{ name: 'priority'; body: CommandBodies['priority'] }> => {
  const scope = vendorScope(message);
  const at = message.receivedAt;
  const customer = await deps.store.registers.get(scope, 'customers', ticket.customer);
  const { clocks = [] } = (await slaFrom(deps, scope, ticket, at, () => 'P1')) ?? {};
  const reason = mailMessages(readerLocale(customer))('inbound.outage');
  return { name: 'priority', body: { level: 'P1', reason, outage: { at, clocks } } };
};

/** Reopens the ticket first if it is resolved or closed. */
export const raiseToP1 = async (
  deps: UseCaseDeps,
  { actor, requestId }: Scope,
  message: InboundMessage,
  ticket: TicketRecord,
): Promise<TicketRecord> => {
  const head = { id: `outage:${message.id}`, actor, receivedAt: deps.now(), requestId };
  const raise = await raisingToP1(deps, message, ticket);
  if (isUnresolved(ticket)) return giveCommand(deps, ticket, { ...head, ...raise });
  const reopen = { name: 'reopen', body: { reason: raise.body.reason } } as const;
  return giveCommand(deps, ticket, { ...head, ...reopen, following: ticket.level === 'P1' ? [] : [raise] });
};

/** Links the ticket to the first other report of its site's outage. */
export const linkToSameOutage = async (
  deps: UseCaseDeps,
  message: InboundMessage,
  ticket: TicketRecord,
): Promise<void> => {
  const others = await deps.store.tickets.sameOutage(ticket, message.receivedAt);
  const first = others.find(({ links = [] }) => links.length < listLimits.links);
  if (!first) return;
  const scope = vendorScope(message);
  try {
    await linkTickets(deps, scope, ticket, {
      name: 'link',
      id: `same-outage:${first.no}`,
      actor: scope.actor,
      receivedAt: deps.now(),
      requestId: scope.requestId,
      body: { ticket: first.no },
    });
  } catch (err) {
    if (!isRefusal(err)) throw err;
    deps.logger.warn({ err, ticket: ticket.no }, 'failed to link two reports of one outage');
  }
};
