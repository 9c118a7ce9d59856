/** The mail that a stack's SMTP sink has received. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import PostalMime from 'postal-mime';

export type Mail = {
  to: string[];
  /** The addresses in its Cc header. */
  cc: string[];
  /** Epoch ms. */
  at: number;
  messageId: string;
  replyTo: string | undefined;
  subject: string;
  text: string;
  html: string;
  links: string[];
};

export type Mailbox = {
  /** Oldest first. */
  all: () => Promise<Mail[]>;
  /** The newest mail to `address` that passes the test. Waits up to `patienceMs` for one. */
  find: (address: string, test: (mail: Mail) => boolean, patienceMs: number) => Promise<Mail | undefined>;
};

export const urlPattern = /https?:\/\/[\w.:/?#&=%@~+-]*[\w/=-]/g;

export const codeIn = ({ text }: Mail): string | undefined => /验证码为 (\d{6})/.exec(text)?.[1];

const readMail = async (path: string): Promise<Mail> => {
  const {
    headers,
    date = '',
    messageId = '',
    replyTo,
    cc = [],
    subject = '',
    text = '',
    html = '',
  } = await PostalMime.parse(await readFile(path));
  return {
    to: headers.filter(({ key }) => key === 'x-envelope-to').map(({ value }) => value.toLowerCase()),
    cc: cc.flatMap(({ address }) => address ?? []),
    at: Date.parse(date),
    messageId,
    replyTo: replyTo?.[0]?.address,
    subject,
    text,
    html,
    links: text.match(urlPattern) ?? [],
  };
};

export const openMailbox = (folder: string): Mailbox => {
  const received = new Map<string, Mail>();
  const all: Mailbox['all'] = async () => {
    for (const name of (await readdir(folder)).sort())
      if (name.endsWith('.eml') && !received.has(name))
        received.set(name, await readMail(join(folder, name)));
    return [...received.values()];
  };
  const find: Mailbox['find'] = async (address, test, patienceMs) => {
    const until = Date.now() + patienceMs;
    for (;;) {
      const mail = (await all()).findLast((one) => one.to.includes(address) && test(one));
      if (mail || Date.now() >= until) return mail;
      await sleep(100);
    }
  };
  return { all, find };
};
