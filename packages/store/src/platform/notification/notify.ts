/** The one way to notify: a feature says who is notified of what, and `routesTo` chooses the channels. */

import { type Addressee, routesTo } from '@perennial/domain/platform/notice/channel';
import type { NoticeChannel } from '@perennial/domain/platform/notice/rules';
import { readerLocale } from '@perennial/messages/translate';
import type { Delivery } from './port.ts';

/** A person of the register is a recipient as it is. */
export type Recipient = Addressee &
  Pick<Delivery, 'requiredRoles'> & {
    id: string;
    locale: Delivery['locale'];
    deactivatedAt?: string | undefined;
    /** Replaces `id` in the delivery id. */
    key?: string;
  };

export type Notification<R extends Recipient> = Pick<Delivery, 'tenant' | 'event'> & {
  /** Delivery ids are `{id}/{recipient}/{channel}`, so a repeated notification is sent once. */
  id: string;
  customer?: string | undefined;
  /** The number or id of the object that it is about. */
  about: string;
  /** The sequence number of the object's event. Default 1. */
  seq?: number;
  audience?: Delivery['audience'];
  /** The channel that the contract names for this event and audience. */
  byContract?: NoticeChannel;
  /** Whether the inbox shows it if it reaches nobody. Default: true for reminders and notices that are not a ticket's. */
  needsAnswer?: boolean;
  now: number;
  to: readonly R[];
} & (
    | { text: (recipient: R, channel: NoticeChannel) => Delivery['payload'] }
    | Required<Pick<Delivery, 'letter'>>
  );

const answeredEvents: readonly Delivery['event'][] = [
  'reminder',
  'change-notice',
  'assessment',
  'health-check',
];

export const isAddressed = ({ state }: Delivery): boolean => state !== 'unreachable';

/**
 * Returns one delivery for each recipient who can be reached. Hand them to the repository method that stores the change
 * they report, so that both commit together, or to `store.deliveries.queue`. If it needs an answer and reaches nobody,
 * the result is one `unreachable` row instead.
 */
export const notify = <R extends Recipient>(notification: Notification<R>): Delivery[] => {
  const { id, tenant, customer = '', about, seq = 1, event, audience = 'person', now } = notification;
  const { needsAnswer = audience === 'person' && answeredEvents.includes(event) } = notification;
  const shared = {
    tenant,
    customer,
    ticket: about,
    seq,
    event,
    audience,
    ...(needsAnswer && { needsAnswer }),
    attempts: 0,
    createdAt: now,
    nextAttemptAt: now,
  };
  const deliveries = notification.to.flatMap((recipient): Delivery | [] => {
    // A digest is too long for a chat message.
    const addressee = event === 'digest' ? { contacts: recipient.contacts } : recipient;
    const [route, ...fallbacks] = routesTo(addressee, notification.byContract);
    if (!route || recipient.deactivatedAt !== undefined) return [];
    return {
      id: `${id}/${recipient.key ?? recipient.id}/${route.channel}`,
      ...shared,
      ...route,
      recipient: recipient.id,
      ...(recipient.requiredRoles && { requiredRoles: recipient.requiredRoles }),
      locale: recipient.locale,
      ...(fallbacks.length > 0 && { fallbacks }),
      ...('text' in notification
        ? { payload: notification.text(recipient, route.channel) }
        : { payload: { subject: '', text: '' }, letter: notification.letter }),
      state: 'queued',
    };
  });
  if (deliveries.length > 0 || !needsAnswer) return deliveries;
  const [first] = notification.to;
  const subject = first && 'text' in notification ? notification.text(first, 'email').subject : '';
  return [
    {
      id: `${id}/-/unreachable`,
      ...shared,
      channel: 'email',
      address: '',
      recipient: first?.id ?? '',
      locale: readerLocale(first),
      payload: { subject, text: '' },
      state: 'unreachable',
    },
  ];
};
