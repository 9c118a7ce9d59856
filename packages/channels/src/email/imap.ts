/** One read-only connection to a folder of an IMAP mailbox. Nothing in the mailbox is changed, not even a flag. */
import { lookup } from 'node:dns';
import type { OpenChannel, SettingsOf } from '@perennial/domain/desk/channel/schema';
import { isPublicAddress } from '@perennial/domain/platform/net/address';
import { destinationOf, hostOf } from '@perennial/domain/platform/net/destination';
import { guardedLookup, type Resolve } from '@perennial/domain/platform/net/guarded-lookup';
import { msg } from '@perennial/messages/message';
import type { ImapFlow, ImapFlowOptions } from 'imapflow';
import { guardedFetch } from '../guarded-fetch.ts';
import { MailboxError, mailboxError } from './mailbox-error.ts';
import { accessToken } from './oauth.ts';

/** `size` is the server's figure, which Exchange only estimates. `arrivedAt` is its INTERNALDATE. */
export type Listed = { uid: number; size: number; arrivedAt: number };

export type Mailbox = {
  /** When it changes, all UIDs are void. */
  uidValidity: string;
  /** The UID that the next mail will get, as of opening. */
  uidNext: number;
  /** In ascending order. */
  list: (fromUid: number) => Promise<Listed[]>;
  /** The first `sliceBytes` of each mail, in one request. A mail that was deleted meanwhile is absent. */
  fetchStarts: (uids: number[]) => Promise<Map<number, Buffer>>;
  /** Appends the rest to a mail's start. Stops once it has more than `maxBytes`. */
  fetchRest: (uid: number, start: Buffer, maxBytes: number) => Promise<Buffer>;
  isOpen: () => boolean;
  close: () => void;
};

export type MailboxOptions = {
  /** Private hosts and networks that the operator has allowed. */
  allow: readonly string[];
  /** Called when mail arrives, and when the connection ends. */
  onChange?: () => void;
  signal?: AbortSignal;
};

export const sliceBytes = 1024 * 1024;

const allowSetting = 'PERENNIAL_WEBHOOK_ALLOW';
const clientInfo = {
  'name': 'Perennial',
  'vendor': 'Perennial',
  'version': '1',
  'support-url': false,
} as const;

const systemResolve: Resolve = (name, done) => lookup(name, { all: true }, done);

/** The login travels unencrypted only to a private address that the operator has named. */
export const transportOf = (
  { host, port, security }: SettingsOf<'imap'>,
  allow: readonly string[],
  resolve: Resolve = systemResolve,
): ImapFlowOptions => {
  const found = destinationOf(
    `${security === 'none' ? 'http' : 'https'}://${host}:${port}`,
    allow,
    allowSetting,
  );
  if ('fault' in found) {
    const values = { server: `${host}:${port}`, setting: allowSetting };
    throw new MailboxError(
      found.code === 'scheme' ? msg('email.noTls', values) : msg('email.privateHost', values),
      true,
    );
  }
  const exposure = (addresses: string[]): MailboxError | null =>
    security === 'none' && addresses.some(isPublicAddress)
      ? new MailboxError(msg('email.publicWithoutTls', { server: `${host}:${port}` }), true)
      : null;
  const exposed = exposure([hostOf(found.url)]);
  if (exposed) throw exposed;
  const resolveChecked: Resolve = (name, done) =>
    resolve(name, (error, addresses) =>
      done(error ?? exposure(addresses.map(({ address }) => address)), addresses),
    );
  return {
    host: found.url.hostname,
    port,
    secure: security === 'tls',
    ...(security === 'tls' ? {} : { doSTARTTLS: security === 'starttls' }),
    tls: { lookup: guardedLookup(found, resolveChecked) },
  };
};

const authOf = async (channel: OpenChannel<'imap'>, allow: readonly string[]) => {
  const { address, user = address, tokenUrl } = channel.settings;
  if (tokenUrl)
    return {
      user,
      accessToken: await accessToken(
        tokenUrl,
        { ...channel.settings, ...channel.credentials },
        guardedFetch({ allow, timeoutMs: 10_000 }),
      ),
    };
  if (!channel.credentials.password) throw new MailboxError(msg('email.noPassword'), true);
  return { user, pass: channel.credentials.password };
};

/** NetEase refuses to open a folder until the client has sent its ID. imapflow usually sends it only before the login. */
const identify = async (client: ImapFlow): Promise<void> => {
  if (client.capabilities.has('ID')) await Reflect.get(client, 'run').call(client, 'ID', clientInfo);
};

const operations = (client: ImapFlow): Pick<Mailbox, 'isOpen' | 'list' | 'fetchStarts' | 'fetchRest'> => {
  const isOpen = (): boolean => client.usable && Boolean(client.mailbox);
  /** Without a connection, imapflow returns nothing instead of throwing. That must not pass for a deleted mail. */
  const requireOpen = (): void => {
    if (!isOpen()) throw new Error('the server closed the connection');
  };
  return {
    isOpen,
    async list(fromUid) {
      requireOpen();
      await client.noop();
      const listed: Listed[] = [];
      if (client.mailbox && client.mailbox.exists > 0)
        // `n:*` includes the newest mail even if its UID is below n.
        for await (const { uid, size = 0, internalDate } of client.fetch(
          `${fromUid}:*`,
          { size: true, internalDate: true },
          { uid: true },
        ))
          if (uid >= fromUid)
            listed.push({
              uid,
              size,
              arrivedAt: new Date(internalDate ?? Number.NaN).getTime() || Date.now(),
            });
      requireOpen();
      return listed.sort((a, b) => a.uid - b.uid);
    },
    async fetchStarts(uids) {
      const found = await client.fetchAll(
        uids.join(),
        { source: { start: 0, maxLength: sliceBytes } },
        { uid: true },
      );
      requireOpen();
      return new Map(found.flatMap(({ uid, source }) => (source ? [[uid, source]] : [])));
    },
    async fetchRest(uid, start, maxBytes) {
      // Memory is used only as far as it is written.
      const whole = Buffer.allocUnsafe(maxBytes + sliceBytes);
      let length = start.copy(whole);
      for (let last = length; last === sliceBytes && length <= maxBytes; length += last) {
        const found = await client.fetchOne(
          `${uid}`,
          { source: { start: length, maxLength: sliceBytes } },
          { uid: true },
        );
        if (!found) throw new Error(`mail ${uid} disappeared while it was fetched`);
        last = found.source?.copy(whole, length) ?? 0;
        // Frees the socket's buffers, which V8 would let pile up.
        globalThis.gc?.({ type: 'minor' });
      }
      return whole.subarray(0, length);
    },
  };
};

/** Takes the settings that `withPreset` returns. @throws MailboxError */
export const openMailbox = async (
  channel: OpenChannel<'imap'>,
  { allow, onChange = () => {}, signal }: MailboxOptions,
): Promise<Mailbox> => {
  let client: ImapFlow | undefined;
  const close = (): void => {
    signal?.removeEventListener('abort', close);
    client?.close();
  };
  try {
    const transport = transportOf(channel.settings, allow);
    const auth = await authOf(channel, allow);
    // Loaded on first use: most processes never open a mailbox.
    const imap = await import('imapflow');
    signal?.throwIfAborted();
    signal?.addEventListener('abort', close);
    client = new imap.ImapFlow({
      ...transport,
      auth,
      clientInfo,
      logger: false,
      disableCompression: true,
      connectionTimeout: 10_000,
      greetingTimeout: 10_000,
      socketTimeout: 120_000,
      autoIdleDelay: 50,
      maxLineLength: sliceBytes,
      maxLiteralSize: 64 * sliceBytes,
    });
    // After an error the connection is closed, so the next command reports it.
    client.on('exists', onChange).on('close', onChange).on('error', onChange);
    await client.connect();
    await identify(client);
    const { uidValidity, uidNext, exists } = await client.mailboxOpen(channel.settings.folder, {
      readOnly: true,
    });
    // Some servers do not state the next UID.
    const newest = !uidNext && exists > 0 && (await client.fetchOne('*', { uid: true }));
    return {
      uidValidity: `${uidValidity}`,
      uidNext: uidNext || (newest ? newest.uid + 1 : 1),
      ...operations(client),
      close,
    };
  } catch (error) {
    close();
    throw mailboxError(error, channel.settings);
  }
};
