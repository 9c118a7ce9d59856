/** Resolves the audiences outside the vendor's staff, for one event of one ticket. */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { eventForCustomer } from '@perennial/domain/desk/ticket/text-readers';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Route } from '@perennial/domain/platform/notice/channel';
import { type Audience, chatWorthy } from '@perennial/domain/platform/notice/rules';
import {
  type ContactRows,
  contactsToNotify,
  subscribersIn,
} from '@perennial/domain/platform/notice/subscribers';
import type { Scope } from '@perennial/domain/scope/rules';
import { readerLocale } from '@perennial/messages/translate';
import type { Recipient } from '@perennial/store/platform/notification/notify';
import type { Store } from '../../../store.ts';
import { namedIn } from './staff.ts';
import { isForStaff, type Notice } from './table.ts';

export type Registers = Pick<Store, 'registers' | 'inbound'>;

export type NamedRecipient = Recipient & { name?: string | undefined };

/** A webhook with a customer reads as that customer, and gets nothing that is for staff. */
export const webhooksOf = async (
  store: Registers,
  scope: Scope,
  notice: Notice,
): Promise<(Recipient & { event: TicketEvent })[]> => {
  const { event, record } = notice;
  const { items } = await store.registers.list(scope, 'webhooks', { limit: 500 });
  return items
    .filter(
      ({ active, customer }) =>
        active && (!customer || (customer === record.customer && !isForStaff(notice))),
    )
    .map(({ id, customer }) => ({
      id,
      contacts: { webhook: id },
      locale: 'en',
      event: customer ? eventForCustomer(event) : event,
    }));
};

const replyRoute = async (
  { inbound }: Registers,
  scope: Scope,
  { kind }: TicketEvent,
  record: TicketRecord,
): Promise<Route | undefined> => {
  const { replyTo } = record;
  if (replyTo?.channel !== 'wecom-kf') return replyTo;
  const first = kind === 'opened' && record.inbound ? await inbound.get(scope, record.inbound) : undefined;
  // The chat assistant, which vouches for its user, has confirmed the ticket itself.
  const isConfirmed = first?.from.identity !== undefined && !first.adoption;
  return chatWorthy.has(kind) && !isConfirmed ? replyTo : undefined;
};

/** A migration's findings and delays are the vendor's work, except in the cutover, when they affect the whole site. */
const isVendorWork = ({ type, fingerprint, impact }: TicketRecord): boolean =>
  type === 'alert' && fingerprint?.startsWith('migration/') === true && impact !== 'site';

const addressesCustomer = (event: TicketEvent): boolean =>
  ['update-posted', 'responded'].includes(event.kind) ||
  (event.kind === 'held' && event.data.on === 'customer');

type Outside = { contacts: ContactRows | undefined; mailsRequester: boolean };

export const outsideRecipients = async (
  store: Registers,
  scope: Scope,
  audience: Audience,
  row: Notice,
  { contacts, mailsRequester }: Outside,
): Promise<NamedRecipient[]> => {
  const { event, record } = row;
  const locale = readerLocale(contacts?.customer);
  switch (audience) {
    case 'requester':
      return [
        {
          id: 'requester',
          name: record.requester.name,
          contacts: { email: record.requester.email },
          replyTo: await replyRoute(store, scope, event, record),
          locale,
        },
      ];
    case 'customerContact': {
      if (!contacts || (isVendorWork(record) && !addressesCustomer(event))) return [];
      // The ticket is news only to the subscribers of the site that it has moved to.
      const notified =
        event.kind === 'corrected'
          ? subscribersIn(contacts).filter(({ register }) => register === 'sites')
          : contactsToNotify(contacts, record, mailsRequester);
      return notified.map(({ id, name, email, phone }) => ({
        id,
        name,
        contacts: { email, phone },
        locale,
      }));
    }
    case 'cc':
      return (record.cc ?? []).map((email, i) => ({ id: `cc-${i}`, contacts: { email }, locale }));
    case 'escalation': {
      // A contract may escalate to a person of the customer.
      const named = await store.registers.getMany(scope, 'people', namedIn(audience, row));
      return [...named.values()].filter(({ customer }) => customer === record.customer);
    }

    default:
      return [];
  }
};
