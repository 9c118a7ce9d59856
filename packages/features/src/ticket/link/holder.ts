import { claimedTicket } from '@perennial/channels/email/trace';
import { isTicketReader, knownContacts, sameAddress } from '@perennial/domain/notice/subscribers';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { contactRowsOf } from '@perennial/store/delivery/contact-rows';
import type { Context } from 'hono';
import { findHolder, type Holder, type LinkDeps } from '../../personal-link/holder.ts';
import type { Store } from '../../store.ts';

export type TicketHolder = Holder & {
  /** The link's ticket, or the one that it was merged into. */
  ticket: TicketRecord;
  isListed: boolean;
  /** A colleague in CC may read, but neither writes nor rates as the customer. */
  isStaff: boolean;
};

const maxMerges = 20;

const readable = async (store: Store, scope: Scope, no: string, address: string) => {
  const ticket = (await store.tickets.get(scope, no))?.record;
  if (!ticket) return undefined;
  const rows = await contactRowsOf(store, vendorOf(scope), ticket);
  const isListed = knownContacts(rows).some(({ email }) => sameAddress(email, address));
  return isTicketReader(rows, ticket, address) ? { ticket, isListed } : undefined;
};

export const ticketHolderOf = async (
  deps: LinkDeps,
  c: Context<AppEnv>,
): Promise<TicketHolder | undefined> => {
  const { store } = deps;
  const { tenant = '', token = '' } = c.req.param();
  const presented = { kind: 'ticket', tenant, id: claimedTicket(token), token, requestId: c.var.requestId };
  const claimed = (await store.tickets.get(vendorOf(presented), presented.id))?.record;
  if (!claimed) return undefined;
  const rows = await contactRowsOf(store, vendorOf(presented), claimed);
  const copied = (claimed.cc ?? []).map((email) => ({ name: email, email }));
  const readers = [claimed.requester, ...knownContacts(rows), ...copied];
  const holder = rows.customer && (await findHolder(deps, presented, rows.customer, readers));
  if (!holder) return undefined;
  const { scope, address } = holder;
  let current = await readable(store, scope, claimed.no, address);
  for (let merges = 0; current?.ticket.merged && merges < maxMerges; merges += 1) {
    const target = await readable(store, scope, current.ticket.merged.into, address);
    if (!target) break;
    current = target;
  }
  const { isStaff, isFormerStaff } = await store.senders.find(tenant, 'email', address);
  return current && !isFormerStaff ? { ...holder, ...current, isStaff } : undefined;
};
