/** Reports a message that was not sent because its recipient has been erased. */
import { dayMs } from '@perennial/domain/calendar/dates';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { mailMessages } from '@perennial/messages/mail';
import { notify } from '@perennial/store/delivery/notify';
import { assigneeOrLeads } from '@perennial/store/delivery/recipients';
import type { Delivery } from '@perennial/store/ports';

export type ErasedStore = Pick<Store, 'erasures' | 'tickets' | 'registers' | 'deliveries'>;

/** Notifies the ticket's assignee, or else the leads, at most once a day. */
export const reportUnsent = async (
  { store, now, consoleUrl }: { store: ErasedStore; now: () => number; consoleUrl: string },
  { tenant, ticket: no }: Delivery,
): Promise<void> => {
  const scope: Scope = { tenant, actor: systemActor, requestId: 'erased-recipient' };
  const ticket = (await store.tickets.get(scope, no))?.record;
  if (!ticket) return;
  await store.deliveries.queue(
    notify({
      id: `erased/${tenant}/${no}/${Math.floor(now() / dayMs)}`,
      tenant,
      customer: ticket.customer,
      event: 'reminder',
      about: no,
      now: now(),
      to: await assigneeOrLeads(store, scope, ticket.assignee),
      text: ({ locale }) => ({
        subject: mailMessages(locale)('erasedRecipient.subject', { no }),
        text: mailMessages(locale)('erasedRecipient.text', { no, link: `${consoleUrl}/tickets/${no}` }),
      }),
    }),
  );
};
