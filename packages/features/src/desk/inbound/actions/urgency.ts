/** Judges only what a message adds: its old subject and its quote may describe an outage that is known, or long over. */

import { splitQuotes } from '@perennial/channels/email/quotes';
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { judgeReply } from '@perennial/domain/desk/inbound/urgency/judge';
import type { NewContent } from './new-content.ts';
import type { Thread } from './thread.ts';

const ownWords = (
  message: InboundMessage,
  { subject, added }: NewContent,
  { tickets, isOtherMail }: Thread,
): string => {
  // A quoted report lists past outages, an absence reply repeats our subject, and a stranger's reply was not compared with the ticket.
  const isStrangers = message.thread !== undefined && tickets.length === 0 && !message.adoption;
  if (isOtherMail || message.automatic === 'auto-reply' || isStrangers) return splitQuotes(added).own;
  const withoutTitles = tickets.reduce((rest, { title }) => rest.replace(title, ''), subject);
  return [withoutTitles, added, message.forwardedBy?.remark].join('\n');
};

export const urgencyFlags = { outage: { emergency: true }, unsure: { unsure: true }, none: {} } as const;

export const urgencyOf = (
  message: InboundMessage,
  content: NewContent,
  thread: Thread,
): Pick<InboundMessage, 'emergency' | 'unsure'> => {
  const { automatic, staffReply, confirmsOutage } = message;
  if (automatic === 'loop' || staffReply || thread.press) return {};
  const verdict = confirmsOutage
    ? 'outage'
    : judgeReply(ownWords(message, content, thread), thread.tickets.at(-1));
  // A stranger's newsletter waits in triage, but a doubt about it wakes nobody.
  return verdict === 'unsure' && automatic === 'bulk' && !thread.sender ? {} : urgencyFlags[verdict];
};
