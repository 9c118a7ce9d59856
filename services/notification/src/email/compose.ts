/** Adds what depends on the vendor to an outgoing mail: its name, the reply address, the HTML part and the files. */
import type { Compose, Composed } from '@perennial/channels/email';
import { htmlPart } from '@perennial/channels/email/html-part';
import { replyToken } from '@perennial/channels/email/trace';
import type { Message } from '@perennial/channels/port';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type MailChannel, mailChannels } from '@perennial/features/platform/personal-link/mailboxes';
import type { Store } from '@perennial/features/store';
import { mailMessages } from '@perennial/messages/mail';
import { type MasterKey, ringOf } from '@perennial/store/platform/master-key/ring';
import { customerThreadOf, replyHint, staffGrantOf } from './conversation.ts';

export type ComposeDeps = {
  store: Pick<Store, 'attachments' | 'channels' | 'erasures' | 'identity' | 'inbound' | 'tickets'>;
  master: MasterKey;
  /** For a vendor without a mail channel. `+{token}` in it stands for the reply token. */
  replyTo: string;
  /** Only links to these origins are clickable. */
  origins: readonly string[];
};

/** Of all files of a mail. In base64 they stay below 10 MB, the smallest limit among common mail servers. */
export const maxFileBytes = 7 * 1024 * 1024;

/** The mailbox that the ticket came in through, or else the vendor's first. */
const channelFor = async (
  { store }: ComposeDeps,
  scope: Scope,
  ticket: string | undefined,
): Promise<MailChannel | undefined> => {
  const channels = await mailChannels(store, scope.tenant);
  if (channels.length < 2 || ticket === undefined) return channels[0];
  const opening = (await store.tickets.get(scope, ticket))?.record.inbound;
  const source = opening && (await store.inbound.get(scope, opening))?.source;
  return channels.find(({ id }) => id === source) ?? channels[0];
};

const filesOf = async ({ store }: ComposeDeps, scope: Scope, { attachments = [] }: Message) => {
  const files: NonNullable<Composed['files']> = [];
  const leftOut: string[] = [];
  let room = maxFileBytes;
  for (const { sha256, name, type, bytes } of attachments) {
    if (bytes > room) {
      leftOut.push(name);
      continue;
    }
    // Absent if it was erased while the mail waited.
    const stored = await store.attachments.get(scope, sha256);
    if (stored) files.push({ name, type, bytes: stored.bytes });
    room -= bytes;
  }
  return { files, leftOut };
};

export const composeMail =
  (deps: ComposeDeps): Compose =>
  async (message) => {
    const { tenant, about = '', subject, locale = 'zh-CN' } = message;
    const scope: Scope = { tenant, actor: systemActor, requestId: 'outgoing-mail' };
    const ticket = /^T-\d+$/.test(about) ? about : undefined;
    const [vendor, channel, { files, leftOut }] = await Promise.all([
      deps.store.identity.vendors.get(tenant),
      channelFor(deps, scope, ticket),
      filesOf(deps, scope, message),
    ]);
    const staff = ticket ? staffGrantOf(message) : undefined;
    const token = ticket && replyToken(ringOf(deps.master).active, tenant, ticket, staff);
    const { address, plusAddressing } = channel?.settings ?? { address: deps.replyTo, plusAddressing: false };
    const pattern = plusAddressing ? address.replace('@', '+{token}@') : address;
    const tagged = pattern.replace('{token}', token ?? '');
    const note =
      leftOut.length > 0
        ? `\n${mailMessages(locale)('email.filesOnTicket', { names: leftOut.join(', ') })}\n`
        : '';
    const hint = staff ? `\n${replyHint(staff, message)}\n` : '';
    const text = `${message.text}${note}${hint}`;
    return {
      ...(vendor && { senderName: vendor.name }),
      ...(token && { token }),
      ...(ticket && (await customerThreadOf(deps.store, scope, ticket, message))),
      // The part before the @ may have 64 characters.
      replyTo: token && tagged.indexOf('@') <= 64 ? tagged : pattern.replace('+{token}', ''),
      text,
      html: message.html ?? htmlPart({ vendor: vendor?.name ?? '', subject, text, locale }, deps.origins),
      files,
    };
  };
