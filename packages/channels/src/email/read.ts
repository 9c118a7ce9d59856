/** Reads a raw mail. Pure: it neither stores nor looks up anything. */

import { createHash } from 'node:crypto';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { automaticKind, buttonOf } from './automatic.ts';
import { type MailFile, readBody } from './body.ts';
import { type Bounce, readBounce } from './bounce.ts';
import { type Unopened, unpack } from './containers/unpack.ts';
import {
  decodeHeader,
  first,
  type Headers,
  idsIn,
  type Mailbox,
  mailboxesIn,
  topHeaders,
} from './headers.ts';
import { leavesOf, messageBytes, type Part, parseMime, typeParameter, UnreadableMail } from './mime.ts';

export type Mail = Pick<InboundDraft, 'text' | 'automatic' | 'button'> & {
  /** The Message-ID, or a hash of the content if it has none. */
  id: string;
  /** The address is empty if the mail names no sender. */
  from: Mailbox;
  /** False if From is missing, names several addresses or is our own. Such a sender cannot be verified. */
  oneAuthor: boolean;
  subject: string;
  to: string[];
  cc: string[];
  /** The addresses that servers delivered it to, which a blind copy or an alias does not show otherwise. */
  deliveredTo: string[];
  /** The ids of the messages that it answers, the nearest first. */
  references: string[];
  files: MailFile[];
  unopened: Unopened[];
  /** It has more text than was read. */
  isCut: boolean;
  bounce?: Bounce;
  unreadable: boolean;
  headers: Headers;
};

const maxReferences = 50;

/** Leaves out the trace headers, which differ when a gateway delivers the same mail again. */
const contentId = (message: Buffer): string => {
  const { headers, body } = topHeaders(message);
  const own = ['from', 'to', 'date', 'subject'].map((name) => first(headers, name));
  return `sha256:${createHash('sha256').update(JSON.stringify(own)).update(body).digest('hex')}`;
};

const envelopeOf = (message: Buffer, headers: Headers, charset?: string) => {
  const mailboxes = (...names: string[]): Mailbox[] =>
    names.flatMap((name) => mailboxesIn(headers.get(name), charset));
  const addresses = (...names: string[]): string[] => [
    ...new Set(mailboxes(...names).map(({ address }) => address)),
  ];
  const authors = mailboxes('from');
  const [{ address, name } = { address: '', name: '' }] = [
    ...authors,
    ...mailboxes('sender', 'reply-to', 'return-path'),
  ];
  const references = [
    ...idsIn(first(headers, 'in-reply-to')),
    ...idsIn(first(headers, 'references')).reverse(),
  ];
  return {
    id: idsIn(first(headers, 'message-id'))[0] ?? contentId(message),
    from: { address, name: oneLine(name, 100) },
    oneAuthor: authors.length === 1 && headers.get('from')?.length === 1,
    subject: oneLine(decodeHeader(first(headers, 'subject'), charset), 500),
    to: addresses('to'),
    cc: addresses('cc'),
    deliveredTo: addresses('delivered-to', 'x-original-to', 'envelope-to', 'x-envelope-to'),
    references: [...new Set(references)].slice(0, maxReferences),
    headers,
  };
};

/** Only the headers, of a mail that is too large or too broken to be read. */
export const readEnvelope = (raw: Uint8Array): Mail => {
  const message = messageBytes(raw);
  return {
    ...envelopeOf(message, topHeaders(message).headers),
    text: '',
    files: [],
    unopened: [],
    isCut: false,
    unreadable: true,
  };
};

/** A web form, or a group that rewrites From, sends under our own address and names the author elsewhere. */
const relayedAuthor = (
  { headers }: Part,
  from: Mailbox,
  own: readonly string[],
  charset?: string,
): Mailbox => {
  const author = ['x-original-from', 'x-original-sender', 'reply-to']
    .flatMap((name) => mailboxesIn(headers.get(name), charset))
    .find(({ address }) => !own.includes(address));
  const name = author?.name || from.name.replace(/^'?(.*?)'? via .*/, '$1') || from.address;
  return { address: author?.address ?? '', name: oneLine(name, 100) };
};

const readParts = async (message: Buffer, own: readonly string[]): Promise<Mail> => {
  const root = await parseMime(message);
  const charset = leavesOf(root)
    .map((part) => typeParameter(part, 'charset'))
    .find((label) => label && !/^utf-?16/i.test(label));
  const envelope = envelopeOf(message, root.headers, charset);
  const { from, subject } = envelope;
  const { root: unpacked, unopened } = await unpack(root);
  const body = readBody(unpacked, charset);
  const bounce = readBounce(root, { from: from.address, subject, text: body.text });
  const automatic = bounce ? undefined : automaticKind(root, subject, body.text, own);
  const button = buttonOf(root);
  const isRelayed = own.includes(from.address) && automatic !== 'loop';
  const isEmpty = subject === '' && body.text === '' && body.files.length === 0;
  return {
    ...envelope,
    ...body,
    unopened,
    ...(isRelayed && { from: relayedAuthor(root, from, own, charset), oneAuthor: false }),
    ...(bounce ? { bounce } : {}),
    ...(automatic ? { automatic } : {}),
    ...(button && { button }),
    unreadable: !bounce && !automatic && (from.address === '' || isEmpty),
  };
};

/** `own` holds the vendor's support addresses, in lower case. */
export const readMail = async (raw: Uint8Array, own: readonly string[] = []): Promise<Mail> => {
  try {
    return await readParts(messageBytes(raw), own);
  } catch (error) {
    if (error instanceof UnreadableMail) return readEnvelope(raw);
    throw error;
  }
};
