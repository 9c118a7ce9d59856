/** The one place that decides what a message asks for. It changes nothing. */

import type { Person } from '@perennial/domain/customers/register/schema';
import { mayBeAutomatic } from '@perennial/domain/desk/inbound/absence';
import { type ButtonPress, writtenIn } from '@perennial/domain/desk/inbound/meaning';
import { asksForStatus, mentionsThanks, ticketNumbersIn } from '@perennial/domain/desk/inbound/read-text';
import type { InboundMessage, Sender, TicketFacts, TriageReason } from '@perennial/domain/desk/inbound/rules';
import { mentionsTrouble } from '@perennial/domain/desk/inbound/urgency/judge';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import type { NewContent } from './new-content.ts';
import type { Thread } from './thread.ts';

export type Decision =
  | {
      action: 'open';
      sender: Sender;
      facts: TicketFacts;
      followUp?: TicketRecord;
      similar?: string[];
      staff?: Person | undefined;
    }
  | { action: 'append'; sender: Sender; ticket: TicketRecord; subject: string; onlyThanks: boolean }
  | { action: 'staff'; sender?: undefined; staff: Person; ticket: TicketRecord }
  | { action: 'note'; sender: Sender; ticket: TicketRecord; press: ButtonPress }
  | { action: 'status'; sender: Sender; no?: string | undefined }
  | { action: 'converse'; sender: Sender }
  | { action: 'triage'; reason: TriageReason; sender?: Sender | undefined; no?: string | undefined }
  | { action: 'ignore'; sender?: Sender | undefined; no?: string | undefined };

const maxThanks = 100;

/** A message that a known sender wrote without a dialogue. */
const fromText = (message: InboundMessage, thread: Thread, content: NewContent, sender: Sender): Decision => {
  const { subject = '', text, attachments, automatic, adoption, emergency, unsure, intent } = message;
  const ticket = thread.tickets.at(-1);
  const about = { sender, no: ticket?.no };
  if (!ticket && thread.isOtherMail && !adoption && !thread.foreign)
    return { action: 'triage', reason: 'otherMail', sender };
  const { words, hasFiles, isThanks } = writtenIn(message, content, [sender.name, message.from.name]);
  const isOnlyText = !hasFiles && !adoption;
  // In a thread, "any news?" is for the agent to read.
  const isReply =
    ticket !== undefined && (message.thread !== undefined || Boolean(message.references?.length));
  const isQuery = isOnlyText && !isReply && !automatic && asksForStatus(`${subject} ${words}`);
  if (intent && !adoption ? intent.kind === 'status' : isQuery)
    return { action: 'status', sender, no: ticket?.no ?? thread.named ?? ticketNumbersIn(text)[0] };
  // A new ticket would show the other ticket's title to the sender's colleagues.
  if (!ticket && thread.foreign && !adoption)
    return { action: 'triage', reason: 'otherCustomer', sender, no: thread.foreign };
  if (!ticket)
    return `${subject}${text}`.trim() === '' && attachments.length === 0
      ? { action: 'triage', reason: 'unclear', sender }
      : { action: 'open', sender, facts: {}, similar: thread.similar };
  const onlyThanks = isThanks && !adoption;
  if (!isEnded(ticket.state))
    return { action: 'append', sender, ticket, subject: content.subject, onlyThanks };
  if (onlyThanks) return { action: 'ignore', ...about };
  const mayBeThanks =
    isOnlyText && words.length <= maxThanks && mentionsThanks(words) && !mentionsTrouble(words);
  // A program may only be confirming our closing notice, and would confirm the follow-up's as well.
  if ((mayBeThanks || automatic) && !adoption && !emergency && !unsure)
    return { action: 'triage', reason: 'afterClosing', ...about };
  return { action: 'open', sender, facts: {}, followUp: ticket };
};

/** It never opens a ticket, ends a hold or stops automatic closing. A recall or a declined meeting must still be seen. */
const fromButton = (press: ButtonPress, { sender, tickets, isStaff }: Thread): Decision => {
  const ticket = tickets.at(-1);
  if (sender && !isStaff && ticket && !isEnded(ticket.state))
    return { action: 'note', sender, ticket, press };
  const isNews = press.kind === 'recall' || (press.kind === 'meetingReply' && !press.isAccepted);
  const about = { sender, no: ticket?.no };
  return isNews ? { action: 'triage', reason: 'unclear', ...about } : { action: 'ignore', ...about };
};

export const decide = (
  message: InboundMessage,
  thread: Thread,
  content: NewContent,
  hasChat: boolean,
): Decision => {
  const { adoption, automatic, emergency, fault, channel, forwardedBy, staffReply, confirmsOutage } = message;
  const { sender, senders, isStaff } = thread;
  const ticket = thread.tickets.at(-1);
  const intent = adoption?.intent ?? message.intent;
  // Another customer's ticket is a hint for the agent and for an adoption. The sender learns nothing from it.
  const about = { sender, no: ticket?.no ?? thread.foreign };
  const staff = channel === 'email' && !confirmsOutage ? thread.staff : undefined;
  if (!adoption) {
    if (automatic === 'auto-reply' && emergency) return { action: 'triage', reason: 'unclear', ...about };
    if (automatic === 'auto-reply' || automatic === 'loop') return { action: 'ignore', ...about };
    if (fault) return { action: 'triage', reason: fault, ...about };
    if (thread.press) return fromButton(thread.press, thread);
    // A person checks that none of the colleague's words is in the part that the customer will see.
    if (forwardedBy) return { action: 'triage', reason: 'fromStaff', ...about };
  }
  const isStaffAnswer = staff && ticket && message.thread !== undefined && !adoption;
  if (
    isStaffAnswer &&
    (automatic || mayBeAutomatic(`${content.subject.replace(ticket.title, '')}\n${content.added}`))
  )
    return { action: 'triage', reason: 'maybeAutomatic', no: ticket.no };
  const isEmpty = content.added === '' && message.attachments.length === 0;
  if (staff && ticket && intent?.kind !== 'open' && ((staffReply && !isEmpty) || adoption))
    return { action: 'staff', staff, ticket };
  if (intent?.kind === 'triage') return { action: 'triage', reason: intent.reason, ...about };
  if (!sender) {
    const reason = senders.length > 1 ? 'severalCustomers' : isStaff ? 'fromStaff' : 'unknownSender';
    return { action: 'triage', reason, ...about };
  }
  if (intent?.kind === 'open')
    return {
      action: 'open',
      sender,
      facts: intent,
      staff,
      ...(ticket && isEnded(ticket.state) && { followUp: ticket }),
    };
  if (intent?.kind === 'append' && !ticket) return { action: 'triage', reason: 'unclear', sender };
  if (!intent && channel === 'wecom' && hasChat) return { action: 'converse', sender };
  return fromText(message, thread, content, sender);
};
