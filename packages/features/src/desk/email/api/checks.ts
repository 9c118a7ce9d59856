/** The test buttons of the mail channels. */

import { randomBytes } from 'node:crypto';
import { openMailbox } from '@perennial/channels/email/imap';
import { withPreset } from '@perennial/domain/desk/channel/kinds/email';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import { readerLocale } from '@perennial/messages/translate';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { IntakeDeps } from '../../../api-deps.ts';
import type { MailChannel } from '../../../platform/personal-link/mailboxes.ts';
import { Inconclusive, untilConclusive } from '../../channel/actions/check-result.ts';

const whyMissing = ({ state, attempts, lastError: detail, address }: Delivery, code: string): Error => {
  if (state === 'sent') return new Inconclusive(msg('email.test.notBack', { code, address }));
  if (detail === undefined) return new Inconclusive(msg('email.test.queued'));
  return state === 'parked' || attempts > 0
    ? new CodedError(msg('email.test.failed', { detail }))
    : new Inconclusive(msg('email.test.paused', { detail }));
};

/**
 * Sends a mail to the channel's address through the delivery queue, and waits until the channel has received it. Like
 * all our mail it carries the loop marks, so it opens no ticket.
 */
export const checkRoundTrip = async (channel: MailChannel, deps: IntakeDeps, scope: Scope): Promise<void> => {
  const { store, now } = deps;
  const { tenant, id, kind, name, settings } = channel;
  if (!channel.enabled) throw new Inconclusive(msg('email.test.disabled'));
  const locale = readerLocale(await store.registers.get(scope, 'people', scope.actor.id));
  const t = mailMessages(locale);
  const code = randomBytes(6).toString('hex');
  const about = `test-${code}`;
  const mail = notify({
    id: `channel/${tenant}/${id}/${about}`,
    tenant,
    event: 'reminder',
    needsAnswer: false,
    about,
    now: now(),
    // A person may have the channel's id.
    to: [{ id: `mailbox:${id}`, key: id, locale, contacts: { email: settings.address } }],
    text: () => ({ subject: t('channelTest.subject', { code }), text: t('channelTest.text', { name }) }),
  });
  await untilConclusive(deps, async () => {
    // The listener skips mail that arrives before its first connection.
    if (kind === 'imap' && !(await store.channels.open(channel))?.health.okAt)
      throw new Inconclusive(msg('email.test.notListening'));
    const [delivery] = (await store.deliveries.list(scope, { ticket: about, limit: 1 })).items;
    if (!delivery) {
      await store.deliveries.queue(mail);
      throw new Inconclusive(msg('email.test.queued'));
    }
    const { items } = await store.inbound.list(scope, { channel: 'email', limit: 50 });
    if (!items.some(({ source, subject, bounce }) => source === id && !bounce && subject?.includes(code)))
      throw whyMissing(delivery, code);
  });
};

/** Logs in first, which explains a wrong setting better than a mail that does not arrive. */
export const checkMailbox = async (
  channel: OpenChannel<'imap'>,
  deps: IntakeDeps,
  scope: Scope,
): Promise<void> => {
  const options = { allow: deps.webhookAllow ?? [], signal: AbortSignal.timeout(25_000) };
  (await openMailbox({ ...channel, settings: withPreset(channel.settings) }, options)).close();
  await checkRoundTrip(channel, deps, scope);
};
