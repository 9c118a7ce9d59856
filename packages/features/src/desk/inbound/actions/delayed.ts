/** Brings a reply to a person when its ticket's workflow does not take it. */
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { mailMessages } from '@perennial/messages/mail';
import { notify } from '@perennial/store/platform/notification/notify';
import { assigneeOrLeads } from '@perennial/store/platform/notification/recipients';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { type InboundDeps, vendorScope } from './deps.ts';
import { findThread } from './thread.ts';

const maxQuoted = 2_000;

/** Notifies once for each message. Returns the ticket's number if waiting is pointless, because the watchdog has given up. */
export const reportDelayed = async (
  deps: InboundDeps,
  message: InboundMessage,
): Promise<string | undefined> => {
  const { store, now } = deps;
  const ticket = message.bounce ? undefined : (await findThread(deps, message)).tickets.at(-1);
  if (!ticket) return undefined;
  const { tenant, no, customer, assignee } = ticket;
  await store.deliveries.queue(
    notify({
      id: `inbound-delayed/${tenant}/${message.id}`,
      tenant,
      customer,
      event: 'reminder',
      about: no,
      now: now(),
      to: await assigneeOrLeads(store, vendorScope(message), assignee),
      text: ({ locale }) => ({
        subject: mailMessages(locale)('replyDelayed.subject', { no }),
        text: mailMessages(locale)('replyDelayed.text', {
          no,
          from: message.from.address,
          text: message.text.slice(0, maxQuoted),
        }),
      }),
    }),
  );
  const stall = await store.watchdog.stall(ticketWorkflowId(tenant, no));
  return stall?.obstacle === 'gaveUp' ? no : undefined;
};
