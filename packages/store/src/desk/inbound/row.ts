import { addressKey } from '@perennial/domain/desk/inbound/address';
import {
  type InboundChannel,
  type InboundDraft,
  type InboundMessage,
  inboundLimits,
  type Sender,
} from '@perennial/domain/desk/inbound/rules';
import { maskLinks } from '@perennial/domain/text/mask-links';
import { oneLine, shorten, withoutControls } from '@perennial/domain/text/rules';
import { hashOf } from '../../core/hash.ts';

export type InboundRow = {
  /** `{tenant}/{id}` */
  _id: string;
  tenant: string;
  state: 'queued' | 'triage' | 'done';
  dueAt: number;
  attempts: number;
  /** Hashes of the sender and of the channel's own id, which can be indexed at any length and outlive an erasure. */
  senderKey: string;
  externalKey: string;
  /** Set once it is done. */
  expiresAt?: Date;
  message: InboundMessage;
};

/** An address that an agent has linked to a customer. */
export type SenderLink = {
  id: string;
  channel: InboundChannel;
  address: string;
  sender: Sender;
  createdAt: number;
};
export type SenderLinkRow = { _id: string; tenant: string; link: SenderLink };

export const leaseMs = 30_000;

const shortHash = (...parts: unknown[]): string => hashOf(parts).slice(-24);

export const rowId = ({ tenant, id }: Pick<InboundMessage, 'tenant' | 'id'>): string => `${tenant}/${id}`;

export const linkId = (channel: InboundChannel, address: string): string =>
  shortHash(channel, addressKey(channel, address.toWellFormed()));

/** Verified and unverified messages count apart, so that a forger cannot use up the real sender's limits. */
export const senderKeyOf = ({ channel, from }: InboundDraft): string =>
  `${linkId(channel, from.address)}${from.verified ? '' : '?'}`;

export const externalKeyOf = (channel: InboundChannel, externalId: string): string =>
  shortHash(channel, externalId.toWellFormed());

export const expiry = (): Date => new Date(Date.now() + inboundLimits.keepDays * 86_400_000);

export const bounded = (text: string, max: number = inboundLimits.characters): string =>
  maskLinks(withoutControls(shorten(text, max)));

/** Whatever arrived, the row stays small enough to be stored. */
export const newRow = (tenant: string, draft: InboundDraft, now: number, dueAt: number): InboundRow => {
  const { channel, from, subject, quoted, cc, references, bounce } = draft;
  const externalKey = externalKeyOf(channel, draft.externalId);
  // The sender is part of the id: nobody can suppress another's message by using its id first.
  const id = shortHash(externalKey, senderKeyOf(draft));
  const message: InboundMessage = {
    ...draft,
    tenant,
    id,
    externalId: oneLine(draft.externalId, 1_000),
    receivedAt: Math.min(draft.receivedAt, now),
    from: {
      ...from,
      address: oneLine(from.address, 320),
      ...(from.name && { name: oneLine(from.name, 100) }),
    },
    text: bounded(draft.text, channel === 'email' ? inboundLimits.mailCharacters : undefined),
    ...(subject && { subject: maskLinks(oneLine(subject, 1_000)) }),
    ...(quoted && { quoted: bounded(quoted) }),
    ...(cc && { cc: cc.slice(0, 100).map((one) => oneLine(one, 320)) }),
    ...(references && { references: references.slice(0, 50).map((one) => oneLine(one, 1_000)) }),
    ...(bounce && { bounce: { ...bounce, reason: oneLine(bounce.reason, 1_000) } }),
  };
  const senderKey = senderKeyOf(message);
  return {
    _id: rowId(message),
    tenant,
    state: 'queued',
    dueAt,
    attempts: 0,
    senderKey,
    externalKey,
    message,
  };
};
