/** Judges only what a message adds: its old subject and its quote may describe an outage that is known, or long over. */

import { quotedLines } from '@perennial/channels/email/quotes';
import type { InboundMessage } from '@perennial/domain/inbound/rules';
import { judgeOutage } from '@perennial/domain/inbound/urgency/judge';
import { withoutQuotes } from './foreign-text.ts';
import type { NewContent } from './new-content.ts';
import type { Thread } from './thread.ts';

const ownWords = (
  message: InboundMessage,
  { subject, added }: NewContent,
  { tickets, isOtherMail }: Thread,
): string => {
  // A quoted report lists past outages.
  if (isOtherMail) return withoutQuotes(added);
  // An absence reply repeats our subject, and a stranger's reply was not compared with the ticket.
  if (
    message.automatic === 'auto-reply' ||
    (message.thread !== undefined && tickets.length === 0 && !message.adoption)
  ) {
    const lines = added.split('\n');
    const isQuoted = quotedLines(lines);
    return lines.filter((_, at) => !isQuoted[at]).join('\n');
  }
  const withoutTitles = tickets.reduce((rest, { title }) => rest.replace(title, ''), subject);
  return [withoutTitles, added, message.forwardedBy?.remark].join('\n');
};

export const urgencyOf = (
  message: InboundMessage,
  content: NewContent,
  thread: Thread,
): Pick<InboundMessage, 'emergency' | 'unsure'> => {
  const { automatic, staffReply, confirmsOutage } = message;
  if (automatic === 'loop' || staffReply) return {};
  const verdict = confirmsOutage ? 'outage' : judgeOutage(ownWords(message, content, thread));
  // A stranger's newsletter waits in triage, but a doubt about it wakes nobody.
  if (verdict === 'none' || (verdict === 'unsure' && automatic === 'bulk' && !thread.sender)) return {};
  return verdict === 'outage' ? { emergency: true } : { unsure: true };
};
