/** Messages to people who have been erased, and about them. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { erasedText, pseudonyms } from '@perennial/domain/platform/erasure/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { mailMessages } from '@perennial/messages/mail';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { assigneeOrLeads } from '@perennial/store/platform/notification/recipients';

export type ErasedStore = Pick<Store, 'erasures' | 'tickets' | 'registers' | 'deliveries'>;

/** Replaces what an erasure has stored, which is English and has the person's id. A webhook gets the stored values. */
export const withErasuresInWords = ({ channel, locale, payload }: Delivery): Delivery['payload'] => {
  if (channel === 'webhook') return payload;
  const t = mailMessages(locale);
  const reworded = (text: string): string =>
    text.replaceAll(pseudonyms, t('erased.person')).replaceAll(erasedText, t('erased.text'));
  const { subject, text, html } = payload;
  return {
    ...payload,
    subject: reworded(subject),
    text: reworded(text),
    ...(html && { html: reworded(html) }),
  };
};

/** Reports a message that was not sent to the ticket's assignee, or else the leads, at most once a day. */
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
