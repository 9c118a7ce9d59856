/** A person writes to the vendor's support address, or replies to all. */
import { randomUUID } from 'node:crypto';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { textAt } from '../json.ts';
import { feesIn, markersIn } from '../markers.ts';
import type { StepOf } from '../steps.ts';
import { type Reply, send } from '../world/client.ts';
import { mailServer, supportAddress } from '../world/found.ts';
import type { Mail } from '../world/mailbox.ts';
import { founderOf, type Person, ticketIn, type World } from '../world/model.ts';
import { newTicket, noteMarkers, ticketOf } from './tally.ts';

/** A replayed step may come sooner than its mail. That of a step with a `status` is known to come. */
export const patienceFor = ({ status }: { status?: number | undefined }): number => (status ? 60_000 : 8_000);

const quoted = ({ text }: Mail): string => text.replaceAll(/^/gm, '> ');

const isAnsweredBy = ({ replyTo, quoting = '' }: StepOf<'mail'>, { subject, text }: Mail): boolean =>
  ticketIn(subject) === replyTo && (replyTo !== undefined || feesIn(text).includes(quoting));

const textOf = (
  { name }: Person,
  { text, quoting, extras = [] }: StepOf<'mail'>,
  answered: Mail | undefined,
): string =>
  [
    text,
    extras.includes('signature') && `${name}\n仓储部\n电话：021-55550101`,
    answered && (quoting || extras.includes('quote')) && quoted(answered),
  ]
    .filter(Boolean)
    .join('\n\n');

const messageOf = (author: Person, step: StepOf<'mail'>, answered: Mail | undefined): string =>
  rawMail({
    from: author.email,
    subject: answered ? `Re: ${answered.subject}` : (step.subject ?? ''),
    text: textOf(author, step, answered),
    files: step.extras?.includes('file') ? { '报错日志.txt': Buffer.from('ORA-00060') } : {},
    headers: {
      'To': answered?.replyTo ?? supportAddress(author.vendor),
      'Cc': step.cc.join(', '),
      'Message-ID': `<${randomUUID()}@mail.example>`,
      'In-Reply-To': answered?.messageId ?? '',
      'Authentication-Results': `${mailServer}; dmarc=pass`,
    },
  });

/** Undefined if the mail to answer has not arrived. */
export const performMail = async (
  world: World,
  author: Person,
  step: StepOf<'mail'>,
): Promise<Reply | undefined> => {
  const { vendor, email } = author;
  const { replyTo, quoting, subject = '', text, cc, twice } = step;
  const isAnswer = Boolean(replyTo ?? quoting);
  const answered = isAnswer
    ? await world.mailbox.find(email, (mail) => isAnsweredBy(step, mail), patienceFor(step))
    : undefined;
  if (isAnswer && !answered) return undefined;

  // The product decides which ticket the mail joins. Until then, it is its sender's.
  const own = newTicket(author.customer ?? '', [email, author.linkedTo?.email ?? [], cc].flat());
  const isInternal = !author.customer && answered?.text.includes('客户不可见') === true;
  const marker = { author, principal: author.linkedTo, typedInto: 'a mail', isInternal };
  noteMarkers(world, `${subject} ${text}`, { ...marker, tickets: [own] });
  const gateway = { ...founderOf(vendor), token: vendor.gatewayKey };
  const request = {
    method: 'POST',
    body: messageOf(author, step, answered),
    headers: { 'Content-Type': 'message/rfc822' },
  };
  const reply = await send(world, gateway, '/v1/inbound/email', request);
  if (twice) await send(world, gateway, '/v1/inbound/email', request);

  const no = textAt(reply.json, 'ticket');
  const ticket = no ? await ticketOf(world, vendor, no) : undefined;
  // Staff may adopt a message without a ticket for any customer.
  const tickets = ticket ? [ticket] : [];
  noteMarkers(world, `${subject} ${text}`, { ...marker, tickets });
  if (!ticket) return reply;
  vendor.touched.add(`/v1/tickets/${no}`);
  for (const address of own.addresses) ticket.addresses.add(address);
  if (textAt(reply.json, 'outcome') === 'opened') ticket.lacksModule = true;
  else for (const word of markersIn(text)) ticket.messages.add(word);
  return reply;
};
