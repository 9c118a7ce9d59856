import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { invalidField } from '@perennial/domain/errors';
import { vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

const addressesIn = (value: unknown): string[] => (Array.isArray(value) ? value.map(String) : []);

/** The addresses that were taken off a ticket's CC and are still off, each with who removed it. */
const removedCcOf = async (
  { tickets }: Pick<Store, 'tickets'>,
  { tenant, no, cc = [] }: TicketRecord,
): Promise<Map<string, 'staff' | 'customer'>> => {
  const scope = vendorOf({ tenant, requestId: 'removed-cc' });
  const events = (await tickets.eventsOf(scope, [no], ['cc-changed'])).get(no) ?? [];
  const removed = new Map<string, 'staff' | 'customer'>();
  for (const { data, actor } of events.toSorted((a, b) => a.seq - b.seq))
    for (const address of addressesIn(data.removed))
      if (!cc.includes(address))
        removed.set(address, actor.role.startsWith('customer') ? 'customer' : 'staff');
  return removed;
};

/** A reply to all or a merge brings back nobody who was removed. */
export const withoutRemovedCc = async (
  store: Pick<Store, 'tickets'>,
  ticket: TicketRecord | undefined,
  addresses: string[],
): Promise<string[]> => {
  if (!ticket || addresses.length === 0) return addresses;
  const removed = await removedCcOf(store, ticket);
  return addresses.filter((address) => !removed.has(address));
};

/** Only staff can undo a removal by staff. */
export const refuseRemovedCc = async (
  store: Pick<Store, 'tickets'>,
  ticket: TicketRecord,
  addresses: string[],
): Promise<void> => {
  const removed = await removedCcOf(store, ticket);
  const address = addresses.find((one) => removed.get(one) === 'staff');
  if (address) throw invalidField('/add', 'removed', msg('ticket.ccRemoved', { address }));
};
