/** Deals with the messages that one address did not get: sends them again, or records that staff have passed them on. */

import { idHash } from '@perennial/channels/email/trace';
import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { eventsOfAction } from '@perennial/domain/desk/ticket/record/same-action';
import { invalidField } from '@perennial/domain/errors';
import { customerAudiences } from '@perennial/domain/platform/notice/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import type { IntakeDeps } from '../../../api-deps.ts';
import { deliveriesOf } from '../../email/actions/trace.ts';
import { lettersOf } from '../notices/expand.ts';
import { giveCommand } from './give-command.ts';

/** Oldest first. @throws DomainError `request.invalid` if there are none. */
const missedAt = async (
  { store }: IntakeDeps,
  ticket: TicketRecord,
  address: string,
): Promise<Delivery[]> => {
  const missed = (await deliveriesOf(store, ticket.tenant, ticket.no)).filter(
    (one) =>
      ticket.undelivered?.deliveries.includes(one.id) && one.address.toLowerCase() === address.toLowerCase(),
  );
  if (missed.length === 0)
    throw invalidField('/address', 'unknown', msg('ticket.nothingUndelivered', { address }));
  return missed.sort((a, b) => a.seq - b.seq);
};

const headOf = ({ now }: IntakeDeps, { actor, requestId }: Scope, id: string) => ({
  id,
  actor,
  requestId,
  receivedAt: now(),
});

const settle = (
  deps: IntakeDeps,
  scope: Scope,
  ticket: TicketRecord,
  missed: Delivery[],
  recipient: string,
  isResent: boolean,
) => {
  const deliveries = missed.map(({ id }) => id);
  return giveCommand(deps, ticket, {
    ...headOf(deps, scope, `settled:${deliveries.at(-1)}`),
    name: 'delivery-settled',
    body: { recipient, deliveries, isResent },
  });
};

export const dismissUndelivered = async (
  deps: IntakeDeps,
  scope: Scope,
  ticket: TicketRecord,
  address: string,
): Promise<TicketRecord> =>
  settle(deps, scope, ticket, await missedAt(deps, ticket, address), address, false);

/** Replaces the address on the ticket. The messages themselves follow, so the correction mails nobody. */
const correctAddress = (
  deps: IntakeDeps,
  scope: Scope,
  ticket: TicketRecord,
  { audience, address }: Delivery,
  to: string,
) => {
  const head = { ...headOf(deps, scope, `address:${scope.requestId}`), copied: true } as const;
  const correction: AnyEnvelope =
    audience === 'requester'
      ? { ...head, name: 'correct', body: { requester: { ...ticket.requester, email: to } } }
      : { ...head, name: 'cc', body: { add: [to], remove: to === address ? [] : [address] } };
  return giveCommand(deps, ticket, correction);
};

/** The messages are written anew, because their links belong to one address. Safe to repeat. */
export const resendUndelivered = async (
  deps: IntakeDeps,
  scope: Scope,
  before: TicketRecord,
  { address, to }: { address: string; to?: string | undefined },
): Promise<TicketRecord> => {
  const { store, urls, master, now } = deps;
  const missed = await missedAt(deps, before, address);
  const last = missed.at(-1) as Delivery;
  const ticket = to === undefined ? before : await correctAddress(deps, scope, before, last, to);
  const events = await everyItem((page) => store.tickets.timeline(scope, ticket.no, page));
  const isReader = (one: Delivery): boolean => {
    if (!customerAudiences.has(one.audience)) return false;
    if (to !== undefined) return one.address.toLowerCase() === to;
    return last.audience === 'cc' ? one.address === last.address : one.recipient === last.recipient;
  };
  const writing = { store, now, intakeUrl: urls.self, consoleUrl: urls.console, ...(master && { master }) };
  const letters: Delivery[] = [];
  // A receipt would only promise the reply that follows it.
  for (const { id, seq } of missed.filter((one) => one.event !== 'opened' || one === last)) {
    const main = events.find((one) => one.seq === seq);
    const action = main ? eventsOfAction(main, events) : [];
    const letter = (await lettersOf(writing, ticket, action)).find(isReader);
    if (!letter)
      throw invalidField('/to', 'noReader', msg('ticket.noLongerReader', { address: to ?? address }));
    letters.push({
      ...letter,
      id: `${ticketWorkflowId(ticket.tenant, ticket.no)}/${seq}/again-${idHash(`${id}/${letter.address}`).slice(0, 12)}/${letter.channel}`,
    });
  }
  await store.deliveries.queue(letters);
  return settle(deps, scope, ticket, missed, letters[0]?.address ?? address, true);
};
