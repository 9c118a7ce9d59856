import { DomainError } from '@perennial/domain/errors';
import type { InboundMessage } from '@perennial/domain/inbound/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../deps.ts';
import { giveCommand } from '../../ticket/actions/give-command.ts';
import { vendorScope } from './deps.ts';

/** Marks the delivery as failed and notes that on its ticket. Returns the ticket's number, if it has one. */
export const recordBounce = async (
  deps: UseCaseDeps,
  message: InboundMessage,
): Promise<string | undefined> => {
  const { tenant, bounce, receivedAt } = message;
  if (!bounce?.final || bounce.delivery === undefined) return undefined;
  const delivery = await deps.store.inbound.bounced(tenant, bounce.delivery, bounce.reason);
  const scope = vendorScope(message);
  const found = delivery && (await deps.store.tickets.get(scope, delivery.ticket));
  if (!delivery || !found) return undefined;
  // Noting a failed notification about a failed notification would never end.
  if (found.archived || delivery.event === 'delivery-failed') return found.record.no;
  await giveCommand(deps, found.record, {
    name: 'delivery-failed',
    id: `bounce:${delivery.id}`,
    actor: systemActor,
    receivedAt,
    requestId: scope.requestId,
    body: { recipient: delivery.address, error: bounce.reason },
  }).catch((e: unknown) => {
    if (!(e instanceof DomainError && e.code === 'ticket.archived')) throw e;
  });
  return found.record.no;
};
