/** Tells a colleague what their reply did, if that is not what they would expect or leaves them something to do. */
import { lines, paragraphs } from '@perennial/compose/lines';
import { timeLeft } from '@perennial/compose/staff-notice';
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { planFault } from '@perennial/domain/desk/ticket/plan-statement';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import type { TicketStaff } from '@perennial/domain/desk/ticket/staff';
import { oneLine, shorten } from '@perennial/domain/text/rules';
import { staffMailMessages } from '@perennial/messages/platform/staff-mail';
import { sha256 } from '@perennial/store/core/hash';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { UseCaseDeps } from '../../../deps.ts';
import { vendorScope } from './deps.ts';
import type { ReplyAudience } from './staff-audience.ts';
import { acknowledgeByReply, type PagingResult } from './staff-paging.ts';
import type { Thread } from './thread.ts';

type Reply = {
  message: InboundMessage;
  ticket: TicketRecord;
  author: TicketStaff;
  /** Absent if it waits in the triage inbox. */
  posted: ReplyAudience | undefined;
  paging: PagingResult | undefined;
};

const whyNotPublic = ({ message, ticket, author, posted }: Reply): string | undefined => {
  const s = staffMailMessages(author.locale);
  if (posted) {
    const others = posted.unintended?.others;
    return (
      others && (others.length > 0 ? s('why.others', { addresses: others.join(', ') }) : s('why.notPublic'))
    );
  }
  if (message.triage?.reason === 'maybeAutomatic') return s('why.maybeAutomatic');
  if (!author.canReplyByMail) return s('why.noRole');
  return s(isEnded(ticket.state) ? 'why.ended' : 'why.other');
};

const receiptText = (reply: Reply, now: number): Delivery['payload'] => {
  const { message, ticket, author, posted, paging } = reply;
  const s = staffMailMessages(author.locale);
  const why = whyNotPublic(reply);
  const hasPlan = posted?.visibility === 'public' && !planFault(message.text);
  const lacksResponse = paging && ticket.next.includes('respond');
  const text = paragraphs(
    why && lines(why, s('resend')),
    paging && s(`paging.${paging}`),
    lacksResponse && lines(s('lacks'), !hasPlan && s('lacks.plan'), s('lacks.interim'), s('lacks.steps')),
    timeLeft(ticket, now, author.locale),
    why && shorten(message.text.trim(), 500).replace(/^/gm, '> '),
  );
  return {
    subject: `[${ticket.level}] [${ticket.no}] ${s(`receipt.${posted?.visibility ?? 'held'}`)}`,
    text: `${text}\n`,
    path: `/tickets/${ticket.no}`,
    ...(!author.canReplyByMail && { readOnly: true }),
  };
};

/** Ends the paging that a colleague's reply answers, and returns the mail to them, if any. `message` has its outcome. */
export const followUpStaffReply = async (
  deps: UseCaseDeps,
  message: InboundMessage,
  { staff, tickets }: Thread,
  posted: ReplyAudience | undefined,
): Promise<Delivery[]> => {
  const { tenant, staffReply, from, thread, adoption, forwardedBy, outcome } = message;
  const ticket = tickets.at(-1);
  const isReply = staffReply || (from.verified && thread !== undefined && !forwardedBy);
  if (!staff || !ticket || !isReply || adoption || !(posted || outcome === 'triage')) return [];
  const last = (await deps.store.pagings.list(vendorScope(message), { kind: 'ticket', id: ticket.no })).at(
    -1,
  );
  const paging = last && (await acknowledgeByReply(deps, message, last, staff.id));
  if (posted && !posted.unintended && !paging) return [];
  const author = (await deps.store.registers.ticketStaff(vendorScope(message), [staff.id])).get(staff.id);
  if (!author) return [];
  // A program may answer this mail too. The same words get the same id, which ends that loop.
  const words = sha256(oneLine(message.text.replace(/\d/g, ''), 60)).slice(0, 16);
  return notify({
    id: `staff-reply/${tenant}/${ticket.no}/${words}-${posted?.visibility ?? 'held'}-${paging ?? 'none'}`,
    tenant,
    customer: ticket.customer,
    about: ticket.no,
    event: 'answer',
    audience: 'assignee',
    now: deps.now(),
    to: [{ id: author.id, locale: author.locale, contacts: { email: author.contacts.email } }],
    text: () => receiptText({ message, ticket, author, posted, paging }, deps.now()),
  });
};
