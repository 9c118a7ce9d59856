/** What the chat channels add to an event's notifications. */

import { levels } from '@perennial/domain/desk/ticket/rules';
import { robotKinds } from '@perennial/domain/platform/notice/channel';
import type { EventKind } from '@perennial/domain/platform/notice/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Recipient } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { Store } from '../../../store.ts';
import type { Notice } from './table.ts';

/** No conversation: a group may have members who have no account. */
const robotEvents = new Set<EventKind>([
  'opened',
  'releveled',
  'clock-breached',
  'escalated',
  'resolved',
  'reopened',
  'cancelled',
]);

export const robotsOf = async (
  { channels }: Pick<Store, 'channels'>,
  { event, record }: Notice,
): Promise<Recipient[]> => {
  if (!robotEvents.has(event.kind)) return [];
  const group = record.group ?? record.context.routing.default?.id;
  // A robot that reported a P1 also reports that it was lowered.
  const rank = levels.findIndex((level) => level === record.level || level === event.data.old);
  return (await channels.enabled(robotKinds, record.tenant))
    .filter(({ settings }) => rank <= levels.indexOf(settings.level) && (settings.group ?? group) === group)
    .map(({ id, name, kind, settings }) => ({ id, name, contacts: { [kind]: id }, locale: settings.locale }));
};

const callsForAction = new Set<EventKind>([
  'opened',
  'assigned',
  'releveled',
  'clock-warning',
  'clock-breached',
  'escalated',
]);

export const cardOf = ({ event, record }: Notice, url: string): NonNullable<Delivery['payload']['card']> => ({
  url,
  ...(callsForAction.has(event.kind) &&
    record.next.includes('acknowledge') && { acknowledge: `ticket:${record.no}` }),
});

/** Returns a function that limits a member of staff to email while they are being paged, so that their phone rings once. */
export const emailWhilePaged = async (
  { pagings }: Pick<Store, 'pagings'>,
  scope: Scope,
  { event, record }: Notice,
): Promise<(person: Recipient) => Recipient> => {
  const mayBePaged = record.level === 'P1' && callsForAction.has(event.kind);
  const all = mayBePaged ? await pagings.list(scope, { kind: 'ticket', id: record.no }) : [];
  const running = all.find(({ ended }) => !ended);
  return (person) => {
    const { id, locale, contacts } = person;
    // Until its first step, anybody may be among its people.
    const isPaged = running && (running.people?.includes(id) ?? true);
    return isPaged && contacts.email ? { id, locale, contacts: { email: contacts.email } } : person;
  };
};
