import { oneLine, withoutControls } from '@perennial/domain/text/rules';
import { createTransport } from 'nodemailer';
import addressParser from 'nodemailer/lib/addressparser';
import { encodeWord } from 'nodemailer/lib/mime-funcs';
import { smtpFailure } from './email/smtp-failure.ts';
import { smtpConnection } from './email/smtp-url.ts';
import { idHash } from './email/trace.ts';
import { type Channel, DeliveryFailed, type Message } from './port.ts';

/** What a mail gets on top of its message. */
export type Composed = Partial<Pick<Message, 'text' | 'html'>> & {
  /** Replaces the name in `from`. */
  senderName?: string;
  replyTo?: string;
  /** Goes into the Message-ID, which a reply repeats. */
  token?: string;
  /** Named in the header only: each of them gets a delivery of their own. */
  cc?: string[];
  /** The ids of the customer's mails that it answers, oldest first. */
  references?: string[];
  files?: { name: string; type: string; bytes: Uint8Array }[];
};

export type Compose = (message: Message) => Promise<Composed>;

export type EmailOptions = {
  /** `smtp://user:password@host:port` (STARTTLS) or `smtps://`. Nodemailer's options may follow, e.g. `?tls.servername=mail`. */
  smtpUrl: string;
  /** `Name <address>`; its domain also stands in message ids. */
  from: string;
  /** How long one mail may take, from connecting to the server's yes. Default 45 000 ms, less than a delivery's lease. */
  timeoutMs?: number;
  compose?: Compose;
};

/** Message ids come from the key: a repeated delivery is the same message to every mail program. */
const idOf = (key: string, domain: string, token?: string): string =>
  `<${idHash(key)}${token ? `.${token}` : ''}@${domain}>`;

export const addressOf = (mailbox: string): string => addressParser(mailbox)[0]?.address ?? '';

/** Nodemailer sends ASCII as it is, so a mail program would decode text that looks like an RFC 2047 encoded word. */
const subjectOf = (text: string): string => {
  const line = oneLine(text);
  return line.includes('=?') ? encodeWord(line, 'B', 52) : line;
};

/** One bare address (RFC 5321 atoms): nothing that could name a second recipient or end the command. */
const bareAddress =
  /^[A-Za-z0-9.!#$%&'*+/=?^_`{|}~-]{1,64}@[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?(?:\.[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?)*$/;

const isAddress = (to: string): boolean => to.length <= 254 && bareAddress.test(to);

export const emailChannel = ({
  smtpUrl,
  from,
  timeoutMs = 45_000,
  compose = async () => ({}),
}: EmailOptions): Channel & { close: () => void } => {
  const transport = createTransport({
    ...smtpConnection(smtpUrl),
    pool: true,
    maxConnections: 3,
    // The dispatcher repeats; two repeating one mail would double the wait.
    maxRequeues: 1,
    connectionTimeout: 10_000,
    greetingTimeout: 10_000,
    socketTimeout: 30_000,
    disableFileAccess: true,
    disableUrlAccess: true,
  });
  const domain = /@([^>\s]+)>?$/.exec(from)?.[1] ?? 'perennial.invalid';
  return {
    async deliver(message) {
      const { key, to, subject, thread, calendar, writtenAt } = message;
      if (!isAddress(to))
        throw new DeliveryFailed(`${JSON.stringify(to)} is not an email address; correct the contact`, {
          retryable: false,
        });
      const root = idOf(thread, domain);
      try {
        const {
          text,
          html,
          senderName,
          replyTo,
          token,
          files = [],
          cc = [],
          references = [],
        } = { ...message, ...(await compose(message)) };
        await transport.sendMail({
          from: senderName ? { name: oneLine(senderName), address: addressOf(from) } : from,
          ...(replyTo && { replyTo: { name: oneLine(senderName ?? ''), address: replyTo } }),
          attachments: files.map(({ name, type, bytes }) => ({
            filename: oneLine(name),
            contentType: type,
            content: Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length),
          })),
          ...(calendar && { icalEvent: calendar }),
          to: { name: '', address: to },
          cc: cc.filter(isAddress),
          envelope: { from: addressOf(from), to },
          ...(writtenAt && { date: new Date(writtenAt) }),
          subject: subjectOf(subject),
          text: withoutControls(text),
          ...(html === undefined ? {} : { html: withoutControls(html) }),
          messageId: idOf(key, domain, token),
          inReplyTo: references.at(-1) ?? root,
          references: [root, ...references],
          headers: {
            'Auto-Submitted': 'auto-generated',
            // Not `All`, which would also suppress Exchange's bounces.
            'X-Auto-Response-Suppress': 'OOF, AutoReply, RN, NRN',
            'X-Loop': (replyTo ?? addressOf(from)).replace(`+${token}`, ''),
            'X-Perennial-Delivery': encodeURIComponent(key.toWellFormed()),
          },
          signal: AbortSignal.timeout(timeoutMs),
        });
      } catch (e) {
        throw smtpFailure(e);
      }
    },
    close: () => transport.close(),
  };
};
