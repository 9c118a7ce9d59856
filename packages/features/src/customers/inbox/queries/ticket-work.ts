import { knownSite } from '@perennial/domain/desk/ticket/context/rules';
import { type TicketTurn, turnOf } from '@perennial/domain/desk/ticket/turn/rules';
import type { Task, TaskAction } from '@perennial/domain/platform/record/task';
import type { Work } from '@perennial/feature-kit/record/entry';
import type { Locale } from '@perennial/messages/translate';
import type { WorkQuery } from '../../../hooks.ts';
import { platformEntry } from '../../../platform/lookup/queries/platform-entry.ts';
import { requesterAmong } from '../rules.ts';
import type { TicketHead } from './ticket-heads.ts';

const staffTasks = (ticket: TicketHead, turn: TicketTurn): Task[] => {
  const { state, assignee: owner, pendingApproval, lastWriter } = ticket;
  const permission = 'command:updates';
  if (ticket.undelivered) return [{ owner, permission, action: 'resend', dueAt: ticket.dueAt ?? undefined }];
  if (state === 'resolved')
    return turn === 'customer' ? [] : [{ owner, permission, action: turn === 'reply' ? 'reply' : 'close' }];
  const dueAt = ticket.dueAt ?? undefined;
  const hasMessage = lastWriter === 'customer';
  const next = hasMessage ? 'reply' : 'handle';
  const task: Task = { owner, permission, dueAt, action: owner ? next : 'take' };
  if (state === 'approving' && !pendingApproval?.no)
    return [{ dueAt, action: 'approve', permission: 'command:approve' }, ...(hasMessage ? [task] : [])];
  if (state !== 'waiting' || dueAt !== undefined || hasMessage) return [task];
  return turn === 'customer' ? [] : [{ ...task, action: 'wait' }];
};

const customerAction = ({ state, milestones }: TicketHead, turn: TicketTurn): TaskAction | undefined => {
  if (state === 'resolved') return milestones.acceptedAt ? undefined : 'confirm';
  return turn === 'customer' ? 'reply' : undefined;
};

type Sides = { staff: Work[]; customer: Work | undefined };

const sidesOf = (ticket: TicketHead, locale: Locale): Sides => {
  const { level, state, lastSeq, lastCustomerSeq } = ticket;
  const turn = turnOf(ticket);
  const entry = { ...platformEntry('ticket', { ...ticket, site: knownSite(ticket) }, locale), turn, lastSeq };
  // A new level or a customer's message makes it another item, which nobody has snoozed.
  const part = [level, lastCustomerSeq, ticket.undelivered?.since].filter(Boolean).join('.');
  const action = customerAction(ticket, turn);
  return {
    staff: staffTasks(ticket, turn).map((task) => ({
      ...entry,
      ...task,
      part,
      ...(state !== 'resolved' && { level }),
    })),
    customer: action && { ...entry, action, permission: 'self-service.use' },
  };
};

/** An entry lasts as long as the store caches that version of its ticket. */
const caches: Record<Locale, WeakMap<TicketHead, Sides>> = { en: new WeakMap(), 'zh-CN': new WeakMap() };

/** Alerts and runs have no requester to call, unless staff wait for an answer. */
const reachesNobody = (
  { type, run, state, customer, requester, replyTo, cc = [] }: TicketHead,
  ended: Set<string>,
): boolean =>
  (state === 'waiting' || (type !== 'alert' && run === undefined)) &&
  replyTo === undefined &&
  [requester.email, ...cc].every((email) => !email || ended.has(`${customer}/${email.toLowerCase()}`));

export const ticketWork = async (query: WorkQuery): Promise<Work[]> => {
  const { store, scope, customer, locale } = query;
  const [found, people, ended] = await Promise.all([
    store.inboxReads.tickets(query),
    customer === undefined ? [] : store.inboxReads.people(scope.tenant, customer),
    scope.customer === undefined ? store.inboxReads.endedAddresses(scope.tenant, customer) : undefined,
  ]);
  return found.flatMap((ticket): Work | Work[] => {
    const sides = caches[locale].get(ticket) ?? sidesOf(ticket, locale);
    caches[locale].set(ticket, sides);
    // The staff's deadlines include internal ones.
    if (scope.customer === undefined && sides.staff.length > 0) return sides.staff;
    if (ended && sides.customer && reachesNobody(ticket, ended))
      return { ...sides.customer, action: 'contact', permission: 'command:updates', owner: ticket.assignee };
    // If the requester is not known, all of the customer's users are asked.
    return sides.customer ? { ...sides.customer, owner: requesterAmong(people, ticket.requester) } : [];
  });
};
