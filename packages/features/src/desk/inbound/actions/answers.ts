/** What the inbound port itself sends: answers to the sender, and reports to the vendor's staff. */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import type { InboundMessage, Sender } from '@perennial/domain/desk/inbound/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { sha256 } from '@perennial/store/core/hash';
import { notify } from '@perennial/store/platform/notification/notify';
import { notifyAdministrators } from '@perennial/store/platform/notification/notify-administrators';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { assigneeOrLeads } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import { vendorScope } from './deps.ts';
import { escalateOverdue } from './escalate.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

/** Goes back on the channel if that proved the sender, and otherwise only to the registered address. */
export const answer = (
  { tenant, id, from, replyTo, channel }: InboundMessage,
  to: { sender: Sender | undefined; locale: Locale; no?: string | undefined },
  text: string,
  now: number,
  key = id,
): Delivery[] => {
  const { sender, locale, no = 'inbound' } = to;
  const back = from.verified ? replyTo : undefined;
  const contacts = { email: channel === 'email' ? sender?.email : undefined };
  return notify({
    id: `inbound/${tenant}/${key}`,
    tenant,
    customer: sender?.customer,
    about: no,
    now,
    event: 'answer',
    audience: 'requester',
    to: [{ id: sender?.person ?? 'requester', locale, contacts, ...(back && { replyTo: back }) }],
    text: () => ({ subject: mailMessages(locale)('inbound.statusSubject'), text }),
  });
};

/** At most once an hour for each sender. */
export const reportFlood = (
  { store, now }: Deps,
  { tenant, from: { address } }: InboundMessage,
): Promise<void> =>
  notifyAdministrators(store, {
    id: `inbound-flood/${tenant}/${sha256(address)}/${Math.floor(now() / hourMs)}`,
    tenant,
    about: 'inbound',
    now: now(),
    text: (locale) => ({
      subject: mailMessages(locale)('inbound.floodSubject', { address }),
      text: mailMessages(locale)('inbound.floodText', { address }),
    }),
  });

/** Reminds the leads once of each message that is overdue in the triage inbox. */
export const remindOfTriage = async ({ store, now }: Deps): Promise<void> => {
  const waiting: InboundMessage[] = [];
  for (const message of await store.inbound.overdue(1_000))
    if (await escalateOverdue(store, message)) waiting.push(message);
  for (const messages of Map.groupBy(waiting, (one) => one.tenant).values()) {
    const [first] = messages;
    if (!first) continue;
    const { tenant } = first;
    const listed = messages
      .slice(0, 20)
      .map(({ from, subject, text }) => `- ${from.address}: ${oneLine(subject ?? text, 80)}`);
    const reminders = notify({
      id: `inbound-overdue/${tenant}/${first.id}`,
      tenant,
      event: 'reminder',
      about: 'inbound',
      now: now(),
      to: await assigneeOrLeads(store, vendorScope(first)),
      text: ({ locale }) => ({
        subject: mailMessages(locale)('inbound.overdueSubject', { count: messages.length }),
        text: [mailMessages(locale)('inbound.overdueText'), '', ...listed].join('\n'),
      }),
    });
    await store.inbound.reminded(messages, reminders);
  }
};
