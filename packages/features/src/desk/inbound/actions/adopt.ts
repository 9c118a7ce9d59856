/** An agent turns a waiting message, or a call, into a ticket or a message on one. */

import { customerRow } from '@perennial/domain/customers/register/schema';
import { mailDomainOf } from '@perennial/domain/desk/inbound/mail-domain';
import type { Adoption, InboundDraft, InboundMessage, Sender } from '@perennial/domain/desk/inbound/rules';
import type { AdoptBody } from '@perennial/domain/desk/inbound/schema';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { fromField, msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { placeOf } from '../../ticket/actions/gather-context.ts';
import { moduleOf } from '../../ticket/actions/module-of.ts';
import type { InboundDeps } from './deps.ts';
import { processInbound } from './process.ts';

type From = Pick<InboundDraft, 'channel' | 'from'>;

const customerOf = async (
  { tickets, registers }: Store,
  scope: Scope,
  { ticket: no, customer = '' }: AdoptBody,
): Promise<string> => {
  if (no === undefined) {
    if (await registers.get(scope, 'customers', customer)) return customer;
    throw invalidField('/customer', 'unknown', msg('inbound.unknownCustomer', { customer }));
  }
  const ticket = (await tickets.get(scope, no))?.record;
  if (!ticket) throw invalidField('/ticket', 'unknown', msg('ticket.notFound', { no }));
  if (isEnded(ticket.state)) throw invalidField('/ticket', 'ended', msg('inbound.ticketEnded', { no }));
  return ticket.customer;
};

const senderOf = async (
  store: Store,
  scope: Scope,
  { channel, from }: From,
  body: AdoptBody,
): Promise<Sender> => {
  const customer = await customerOf(store, scope, body);
  if (body.person !== undefined) {
    const person = await store.registers.get(scope, 'people', body.person);
    if (person?.customer !== customer || person.deactivatedAt !== undefined)
      throw invalidField(
        '/person',
        'unknown',
        msg('inbound.unknownPerson', { person: body.person, customer }),
      );
    const { email, phone } = person.contacts;
    return {
      customer,
      person: person.id,
      name: person.name,
      ...(email && { email }),
      ...(phone && { phone }),
    };
  }
  const { senders, isStaff, isFormerStaff } = await store.senders.find(scope.tenant, channel, from.address);
  const known = [...senders, from.identity].find((one) => one?.customer === customer);
  const own =
    isStaff || isFormerStaff || from.address === ''
      ? {}
      : channel === 'email'
        ? { email: from.address }
        : channel === 'phone'
          ? { phone: from.address }
          : {};
  const sender = { customer, name: from.name || from.address || '?', ...(known ?? own) };
  // Somebody else on a colleague's telephone is not that colleague.
  const isOther = body.name !== undefined && body.name !== sender.name;
  return {
    ...(isOther ? { customer, name: body.name ?? '', ...own } : sender),
    ...(body.email && { email: body.email }),
  };
};

/** Validates an agent's decision. */
export const adoptionOf = async (
  store: Store,
  scope: Scope,
  from: From,
  body: AdoptBody,
): Promise<Adoption> => {
  const { ticket, title, text, site, module, impact, urgency } = body;
  const sender = await senderOf(store, scope, from, body);
  const own = { ...scope, customer: sender.customer };
  if (site)
    await placeOf(store, own, { site, module: module ?? (await moduleOf(store, scope, site)).module });
  const intent: Adoption['intent'] = ticket
    ? { kind: 'append', ticket }
    : { kind: 'open', site, module, impact, urgency };
  return { by: scope.actor, sender, intent, title, text };
};

/** Links the sender if the agent asked for it, so that their other waiting mail follows.
 * @throws DomainError `inbound.refused` if no ticket took the message. */
export const concludeAdoption = async (
  store: Store,
  scope: Scope,
  message: InboundMessage,
  remember: boolean,
): Promise<InboundMessage> => {
  const { channel, from, sender, outcome, triage } = message;
  if (outcome === 'triage')
    throw new DomainError(
      'inbound.refused',
      msg('inbound.refused', {
        detail:
          triage?.detail === undefined
            ? (triage?.reason ?? '')
            : fromField('detail', { ...triage, detail: triage.detail }),
      }),
    );
  if (!remember || !sender || from.identity || from.address === '') return message;
  const { senders, isStaff, isFormerStaff } = await store.senders.find(scope.tenant, channel, from.address);
  if (senders.length > 0 || isStaff || isFormerStaff) return message;
  await store.senders.link(scope, channel, from.address, sender);
  if (channel === 'email') await store.inbound.requeueUnknown(message);
  return message;
};

/** @throws DomainError `request.invalid` for a public mail provider. */
const rememberDomain = async (store: Store, scope: Scope, { from }: From, id: string): Promise<void> => {
  const domain = mailDomainOf(from.address);
  const customer = await store.registers.get(scope, 'customers', id);
  const row = customerRow.safeParse({
    ...customer,
    mailDomains: [...new Set([...(customer?.mailDomains ?? []), domain])],
  });
  if (!row.success)
    throw invalidField('/rememberDomain', 'invalid', msg('inbound.domainRefused', { domain }));
  await store.registers.put(scope, 'customers', [row.data], domain);
};

export const adoptInbound = async (
  deps: InboundDeps,
  scope: Scope,
  id: string,
  body: AdoptBody,
): Promise<InboundMessage> => {
  const { store } = deps;
  const waiting = await store.inbound.get(scope, id);
  const adoption = waiting && (await adoptionOf(store, scope, waiting, body));
  if (adoption && body.rememberDomain) await rememberDomain(store, scope, waiting, adoption.sender.customer);
  const adopted = adoption && (await store.inbound.adopt(scope, id, adoption));
  if (!adopted) throw notFound(msg('inbound.notFound', { id }));
  if (adopted.pagedAt) await store.pagings.end(scope, { kind: 'triage', id });
  return concludeAdoption(store, scope, await processInbound(deps, adopted), body.remember);
};
