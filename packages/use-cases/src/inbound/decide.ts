/** The one place that decides who sent a message and what it asks for. It changes nothing. */
import { addressKey } from '@perennial/domain/inbound/address';
import { asksForStatus, isCourtesy, ticketNumbersIn } from '@perennial/domain/inbound/read-text';
import type { InboundMessage, Sender, TicketFacts, TriageReason } from '@perennial/domain/inbound/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { isEnded } from '@perennial/domain/ticket/rules';
import { type InboundDeps, vendorScope } from './deps.ts';

export type Decision =
  | { action: 'open'; sender: Sender; facts: TicketFacts; followUp?: TicketRecord }
  | { action: 'append'; sender: Sender; ticket: TicketRecord }
  | { action: 'status'; sender: Sender; no?: string | undefined }
  | { action: 'converse'; sender: Sender }
  | { action: 'triage'; reason: TriageReason; sender?: Sender | undefined; no?: string | undefined }
  | { action: 'ignore'; sender?: Sender | undefined; no?: string | undefined };

const maxMerges = 5;
const signatureStart = /^\s*(?:--\s*$|(?:best|kind|warm)? ?regards\b|sent from my|发自我的|此致|祝好|顺祝)/i;

/** Follows merges, so that an answer to a duplicate reaches the ticket that is worked on. */
const ticketNamed = async (
  { store }: InboundDeps,
  message: InboundMessage,
  no: string,
): Promise<TicketRecord | undefined> => {
  let record = (await store.tickets.get(vendorScope(message), no))?.record;
  for (let i = 0; record?.merged && i < maxMerges; i += 1)
    record = (await store.tickets.get(vendorScope(message), record.merged.into))?.record;
  return record;
};

const sendersOf = async ({ store }: InboundDeps, { tenant, channel, from, adoption }: InboundMessage) => {
  const given = adoption?.sender ?? (from.identity && { name: from.name ?? from.address, ...from.identity });
  return given ? { senders: [given], isStaff: false } : store.senders.find(tenant, channel, from.address);
};

/** A ticket's requester and CC get its mail, so they may answer even if no register lists them. */
const participant = (
  { channel, from }: InboundMessage,
  { customer, requester, cc = [] }: TicketRecord,
): Sender | undefined => {
  if (channel !== 'email') return undefined;
  const email = addressKey(channel, from.address);
  if (requester.email?.toLowerCase() === email) return { customer, name: requester.name, email };
  return cc.includes(email) ? { customer, name: from.name ?? email, email } : undefined;
};

/** Tickets that the message may be about, the strongest evidence first. */
const candidates = async ({ store }: InboundDeps, message: InboundMessage): Promise<string[]> => {
  const intent = message.adoption?.intent ?? message.intent;
  if (intent) return 'ticket' in intent && intent.ticket ? [intent.ticket] : [];
  const { thread, references = [], subject, text } = message;
  const referenced = thread ?? (await store.inbound.ticketOf(message, references));
  return [...(referenced ? [referenced] : []), ...ticketNumbersIn(subject ?? text).slice(0, 3)];
};

/** The text above its signature, which begins with a closing formula or with a short line that has the sender's name. */
const wordsOf = ({ text, from }: InboundMessage, { name }: Sender): string => {
  const lines = text.split('\n');
  const isName = (line: string): boolean =>
    [name, from.name].some((one) => one && line.includes(one) && line.trim().length <= one.length + 6);
  const end = lines.findIndex((line) => signatureStart.test(line) || isName(line));
  return (end < 0 ? lines : lines.slice(0, end)).join('\n');
};

export const decide = async (deps: InboundDeps, message: InboundMessage): Promise<Decision> => {
  const { senders, isStaff } = await sendersOf(deps, message);
  const numbers = await candidates(deps, message);
  let ticket: TicketRecord | undefined;
  let sender = senders.length === 1 ? senders[0] : undefined;
  for (const no of numbers) {
    const named = await ticketNamed(deps, message, no);
    const entitled =
      named &&
      (senders.find((one) => one.customer === named.customer) ??
        (isStaff ? undefined : participant(message, named)));
    if (!entitled) continue;
    [ticket, sender] = [named, entitled];
    break;
  }

  const { adoption, automatic, fault, channel, text, attachments } = message;
  const intent = adoption?.intent ?? message.intent;
  const about = { sender, no: ticket?.no };
  if (automatic && !adoption) return { action: 'ignore', ...about };
  if (fault && !adoption) return { action: 'triage', reason: fault, ...about };
  if (intent?.kind === 'triage') return { action: 'triage', reason: intent.reason, ...about };
  if (!sender) {
    const reason = senders.length > 1 ? 'severalCustomers' : isStaff ? 'fromStaff' : 'unknownSender';
    // A hint for the agent only: the sender learns nothing from it.
    return { action: 'triage', reason, no: message.thread };
  }
  if (intent?.kind === 'open') return { action: 'open', sender, facts: intent };
  if (intent?.kind === 'append' && !ticket) return { action: 'triage', reason: 'unclear', sender };
  if (!intent && channel === 'wecom' && deps.converse) return { action: 'converse', sender };

  // In a thread, "any news?" is for the agent to read.
  const isReply =
    ticket !== undefined && (message.thread !== undefined || Boolean(message.references?.length));
  const words = wordsOf(message, sender);
  const isQuery = !isReply && attachments.length === 0 && asksForStatus(`${message.subject ?? ''} ${words}`);
  if (intent ? intent.kind === 'status' : isQuery) {
    const no = ticket?.no ?? numbers[0] ?? ticketNumbersIn(text)[0];
    return { action: 'status', sender, no };
  }
  if (ticket && !isEnded(ticket.state)) return { action: 'append', sender, ticket };
  if (ticket && !adoption && attachments.length === 0 && isCourtesy(words))
    return { action: 'ignore', ...about };
  if (`${message.subject ?? ''}${text}`.trim() === '' && attachments.length === 0)
    return { action: 'triage', reason: 'unclear', ...about };
  return { action: 'open', sender, facts: {}, ...(ticket && { followUp: ticket }) };
};
