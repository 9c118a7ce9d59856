/** Resolves an audience to its recipients, for one event of one ticket. */

import type { TicketEvent } from '@perennial/domain/audit/rules';
import { isReachable, type Route } from '@perennial/domain/notice/channel';
import { type Audience, chatWorthy } from '@perennial/domain/notice/rules';
import type { RegisterRow } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { Store } from '@perennial/features/store';
import type { Recipient } from '@perennial/store/delivery/notify';

export type Registers = Pick<Store, 'registers' | 'inbound'>;

const groupOf = ({ group, context }: TicketRecord) =>
  Object.values(context.routing).find((g) => g?.id === group) ?? context.routing.default;

type Person = RegisterRow<'people'>;

const people = async (store: Registers, scope: Scope, ids: (string | undefined)[]): Promise<Person[]> => {
  const found: Person[] = [];
  for (const id of new Set(ids)) {
    const person = id === undefined ? undefined : await store.registers.get(scope, 'people', id);
    if (person && isReachable(person)) found.push(person);
  }
  return found;
};

/** Checked again here, because a person may have moved to a customer since they were named. */
const staff = async (store: Registers, scope: Scope, ids: unknown): Promise<Recipient[]> => {
  const found = await people(store, scope, Array.isArray(ids) ? ids : []);
  return found.filter(({ customer }) => customer === undefined);
};

const webhooks = async (store: Registers, scope: Scope, customer: string): Promise<Recipient[]> => {
  const { items } = await store.registers.list(scope, 'webhooks', { limit: 500 });
  return items
    .filter((w) => w.active && (w.customer === undefined || w.customer === customer))
    .map((w) => ({ id: w.id, contacts: { webhook: w.id }, locale: 'en' }));
};

const idIn = (event: TicketEvent, key: string): string | undefined => {
  const value = event.data[key];
  return typeof value === 'string' ? value : undefined;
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

export const recipientsOf = async (
  store: Registers,
  scope: Scope,
  audience: Audience,
  event: TicketEvent,
  record: TicketRecord,
): Promise<Recipient[]> => {
  const customer = await store.registers.get(scope, 'customers', record.customer);
  const locale = customer?.locale ?? 'zh-CN';
  switch (audience) {
    case 'requester':
      return [
        {
          id: 'requester',
          contacts: { email: record.requester.email },
          replyTo: await replyRoute(store, scope, event, record),
          locale,
        },
      ];
    case 'customerContact':
      if (isVendorWork(record) && !addressesCustomer(event)) return [];
      return (customer?.contacts ?? []).map((contacts, i) => ({ id: `contact-${i}`, contacts, locale }));
    case 'assignee': {
      const assignee = await people(store, scope, [record.assignee]);
      if (assignee.length > 0 || event.kind !== 'message-received') return assignee;
      // A customer's message must reach somebody.
      const group = groupOf(record);
      return people(store, scope, [...(group?.members ?? []), group?.lead]);
    }
    case 'group':
      return people(store, scope, groupOf(record)?.members ?? []);
    case 'lead':
      return people(store, scope, [groupOf(record)?.lead]);
    case 'escalation':
      return people(store, scope, [idIn(event, 'to') ?? record.escalation?.to]);
    case 'mentioned':
      return staff(store, scope, event.data.mentions);
    case 'watchers':
      return staff(store, scope, record.watchers);
    case 'cc':
      return (record.cc ?? []).map((email, i) => ({ id: `cc-${i}`, contacts: { email }, locale }));
    case 'webhook':
      return webhooks(store, scope, record.customer);
  }
};
