/** Notifies the administrators of channels whose failure would otherwise go unnoticed. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { ChannelConfig, ChannelKind } from '@perennial/domain/desk/channel/schema';
import type { Store } from '@perennial/features/store';
import { mailMessages } from '@perennial/messages/mail';
import { fromField } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import type { Logger } from '@perennial/service-kit/logger';
import { type Poller, poll } from '@perennial/service-kit/poll';
import {
  type AdministratorStore,
  notifyAdministrators,
} from '@perennial/store/platform/notification/notify-administrators';

type AlertDeps = { store: AdministratorStore & Pick<Store, 'channels'>; logger: Logger; now: () => number };

const graceMs = 300_000;

/** These retry by themselves, so a short failure needs nobody. */
const receiving: ChannelKind[] = ['imap', 'wecom-kf'];
const sending: ChannelKind[] = ['aliyun-sms', 'aliyun-voice'];

/** Identifies the notification that is due, if any. It changes once a day while the channel keeps failing. */
const alertKey = ({ kind, health }: ChannelConfig, now: number): string | undefined => {
  const { failingSince, failedAt = 0 } = health;
  if (failingSince === undefined || now - failedAt > dayMs) return undefined;
  if (sending.includes(kind)) return `${Math.floor(failedAt / dayMs)}`;
  return now - failingSince < graceMs
    ? undefined
    : `${failingSince}-${Math.floor((failedAt - failingSince) / dayMs)}`;
};

const alertOne = async ({ store, now }: AlertDeps, channel: ChannelConfig): Promise<void> => {
  const { tenant, id, kind, name, health } = channel;
  const key = alertKey(channel, now());
  if (key === undefined) return;
  const code = sending.includes(kind) ? 'channelFailing.sending' : 'channelFailing.receiving';
  await notifyAdministrators(store, {
    id: `channel/${tenant}/${id}/${key}`,
    tenant,
    about: id,
    now: now(),
    // The broken mailbox may be the account that sends our mail.
    firstChannel: 'wecom',
    text: (locale) => {
      const t = mailMessages(locale);
      const error = findingIn(locale, fromField('error', { error: '', ...health }));
      return { subject: t('channelFailing.subject', { name }), text: t(code, { name, error }) };
    },
  });
};

/** Safe to repeat, and to run in several processes. */
export const alertFailingChannels = async (deps: AlertDeps): Promise<void> => {
  for (const channel of await deps.store.channels.enabled([...receiving, ...sending]))
    await alertOne(deps, channel);
};

/** Not on a Temporal Schedule: like the mailbox listener, it works while Temporal is down. */
export const runChannelAlerts = (deps: AlertDeps): Poller =>
  poll({
    work: () => alertFailingChannels(deps).then(() => false),
    intervalMs: 30_000,
    onError: (err) => deps.logger.warn({ err }, 'failed to report failing channels; will retry'),
  });
