import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { DomainError } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { UseCaseDeps } from '../../deps.ts';
import { vendorScope } from '../inbound/actions/deps.ts';
import { giveCommand } from '../ticket/actions/give-command.ts';

/** The events with words for the customer. After the ticket is closed, a lost receipt or question no longer matters. */
const answers: readonly Delivery['event'][] = ['update-posted', 'resolved'];
const messages = [...answers, 'opened', 'responded', 'workaround-applied', 'held'];

/** Empty unless the customer has to hear what the delivery says. A subscriber counts only where no requester is mailed. */
const missedBy = async (
  { store }: UseCaseDeps,
  scope: Scope,
  { no, state, requester, replyTo, cc = [] }: TicketRecord,
  { id, event, seq, audience, address }: Delivery,
): Promise<Pick<CommandBodies['delivery-failed'], 'missed'>> => {
  const isOwed = audience === 'requester' || (audience === 'customerContact' && !requester.email && !replyTo);
  const isReader = isOwed || (audience === 'cc' && cc.includes(address));
  if (!isReader || !(isEnded(state) ? answers : messages).includes(event)) return {};
  const events = await everyItem((page) => store.tickets.timeline(scope, no, page));
  const at = events.find((one) => one.seq === seq)?.at;
  return at === undefined ? {} : { missed: { delivery: id, at, isOwed } };
};

/** A dead letter that was replayed needs no agent any more. */
const recordArrival = async (
  deps: UseCaseDeps,
  message: InboundMessage,
  delivery: string,
): Promise<string | undefined> => {
  const scope = vendorScope(message);
  const found = await deps.store.tickets.get(scope, /\/(T-\d+)\//.exec(delivery)?.[1] ?? '');
  if (!found || found.archived || !found.record.undelivered?.deliveries.includes(delivery)) return undefined;
  await giveCommand(deps, found.record, {
    name: 'delivery-settled',
    id: `replayed:${message.id}`,
    actor: systemActor,
    receivedAt: message.receivedAt,
    requestId: scope.requestId,
    body: { recipient: message.from.address, deliveries: [delivery], isResent: true },
  });
  return found.record.no;
};

/** Marks the delivery as failed and notes that on its ticket. Returns the ticket's number, if it has one. */
export const recordBounce = async (
  deps: UseCaseDeps,
  message: InboundMessage,
): Promise<string | undefined> => {
  const { tenant, bounce, receivedAt } = message;
  if (!bounce?.final || bounce.delivery === undefined) return undefined;
  if (bounce.isOver) return recordArrival(deps, message, bounce.delivery);
  const delivery = await deps.store.inbound.bounced(tenant, bounce.delivery, bounce.reason);
  const scope = vendorScope(message);
  const found = delivery && (await deps.store.tickets.get(scope, delivery.ticket));
  if (!delivery || !found) return undefined;
  // Noting a failed notification about a failed notification would never end.
  if (found.archived || delivery.event === 'delivery-failed') return found.record.no;
  await giveCommand(deps, found.record, {
    name: 'delivery-failed',
    id: `bounce:${delivery.id}/${delivery.sentAt ?? ''}`,
    actor: systemActor,
    receivedAt,
    requestId: scope.requestId,
    body: {
      recipient: delivery.address,
      error: bounce.reason,
      // Parameters could hold personal data, so a message that has any stays English.
      ...(delivery.lastErrorCode && !delivery.lastErrorParams && { errorCode: delivery.lastErrorCode }),
      ...(await missedBy(deps, scope, found.record, delivery)),
    },
  }).catch((e: unknown) => {
    if (!(e instanceof DomainError && e.code === 'ticket.archived')) throw e;
  });
  return found.record.no;
};
