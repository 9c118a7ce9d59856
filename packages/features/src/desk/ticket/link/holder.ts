import { claimedTicket } from '@perennial/channels/email/trace';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { isTicketReader, knownContacts, sameAddress } from '@perennial/domain/platform/notice/subscribers';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { contactRowsOf } from '@perennial/store/platform/notification/contact-rows';
import type { Context } from 'hono';
import { findHolder, type Holder, type LinkDeps } from '../../../platform/personal-link/holder.ts';
import type { Store } from '../../../store.ts';

export type TicketHolder = Holder & {
  /** The link's ticket, or the one that it was merged into or is continued in. */
  ticket: TicketRecord;
  isFollowUp: boolean;
  isListed: boolean;
  /** A colleague in CC may read, but neither writes nor rates as the customer. */
  isStaff: boolean;
};

const maxSteps = 20;

/** A reply to an ended ticket opens a follow-up. Reopening the ended one as well would make two. */
const successorOf = async (store: Store, ticket: TicketRecord): Promise<string | undefined> => {
  if (ticket.merged) return ticket.merged.into;
  const followUp = isEnded(ticket.state) ? await store.tickets.followUpOf(ticket) : undefined;
  return followUp?.state === 'cancelled' ? undefined : followUp?.no;
};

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
  let isFollowUp = false;
  for (let steps = 0; current && steps < maxSteps; steps += 1) {
    const next = await successorOf(store, current.ticket);
    const target = next === undefined ? undefined : await readable(store, scope, next, address);
    if (!target) break;
    isFollowUp ||= !current.ticket.merged;
    current = target;
  }
  const { isStaff, isFormerStaff } = await store.senders.find(tenant, 'email', address);
  return current && !isFormerStaff ? { ...holder, ...current, isFollowUp, isStaff } : undefined;
};
