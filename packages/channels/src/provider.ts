/** What the senders share that use a vendor's own account at a provider. */

import type { ChannelConfig, ChannelKind, OpenChannel } from '@perennial/domain/desk/channel/schema';
import type { KfSlot, SendSlot } from '@perennial/domain/platform/notice/limits';
import { msg, type Text } from '@perennial/messages/message';
import type { Asking, GuardedFetch } from './guarded-fetch.ts';
import { DeliveryFailed, RateLimited } from './port.ts';

type Ref = Pick<ChannelConfig, 'tenant' | 'id'>;

/** The part of the store that they use. */
export type ProviderStore = {
  channels: {
    enabled<K extends ChannelKind>(kind: K, tenant: string): Promise<ChannelConfig<K>[]>;
    open<K extends ChannelKind>(ref: Ref, kind: K): Promise<OpenChannel<K> | undefined>;
    report(ref: Ref, error?: Text): Promise<void>;
  };
  sendSlots: { take(slot: SendSlot): Promise<number>; release(slot: SendSlot): Promise<void> };
  kfChats: { takeSlot(tenant: string, user: string, delivery: string): Promise<KfSlot> };
};

/** A failure of the account or the provider, as opposed to one message. It shows in the channel's health. */
export const accountFailure = (reason: Text, retryable: boolean): DeliveryFailed =>
  new DeliveryFailed(reason, { retryable, destination: 'busy' });

/** Runs `use` with the named channel, or else the vendor's first enabled one of that kind, and records its health. */
export const withChannel = async <K extends ChannelKind>(
  { channels }: Pick<ProviderStore, 'channels'>,
  { kind, tenant, id: named }: { kind: K; tenant: string; id?: string },
  use: (channel: OpenChannel<K>) => Promise<unknown>,
): Promise<void> => {
  const id = named ?? (await channels.enabled(kind, tenant))[0]?.id;
  const channel = id === undefined ? undefined : await channels.open({ tenant, id }, kind);
  if (!channel?.enabled) throw new DeliveryFailed(msg('sender.notSetUp', { kind }), { retryable: false });
  const ref = { tenant, id: channel.id };
  try {
    await use(channel);
  } catch (e) {
    // A robot has no other recipient and no fallback, so any notice that it refuses is parked.
    if (e instanceof DeliveryFailed && (e.destination || (kind.endsWith('-robot') && !e.retryable)))
      await channels.report(ref, e.text);
    throw e;
  }
  await channels.report(ref);
};

/** Sends if the recipient's budget allows it. A message that fails does not count. */
export const withinLimit = async <T>(
  { sendSlots }: Pick<ProviderStore, 'sendSlots'>,
  slot: SendSlot,
  send: () => Promise<T>,
): Promise<T> => {
  const waitMs = await sendSlots.take(slot);
  if (waitMs > 0) throw new RateLimited(msg('sender.limit', { seconds: Math.ceil(waitMs / 1000) }), waitMs);
  try {
    return await send();
  } catch (e) {
    // After a crash, it may be this very message that the provider has counted.
    if (!(e instanceof RateLimited)) await sendSlots.release(slot);
    throw e;
  }
};

export const urlAt = (base: string, path: string, query: Record<string, string> = {}): URL => {
  const url = new URL(`${base.replace(/\/+$/, '')}${path}`);
  url.search = new URLSearchParams(query).toString();
  return url;
};

const rootCause = (e: unknown): unknown =>
  e instanceof Error && e.cause instanceof Error ? rootCause(e.cause) : e;

/** Paths and queries hold secrets, tokens and phone numbers, so they are cut from the error, and its cause is not kept. */
export const request = async (fetch: GuardedFetch, url: URL, asking?: Asking): Promise<Response> => {
  try {
    return await fetch(url.href, asking);
  } catch (e) {
    const cause = rootCause(e);
    const reason = (cause instanceof Error ? cause.message : String(cause))
      .replaceAll(url.href, url.origin)
      .replaceAll(url.search || '?', '');
    throw accountFailure(msg('sender.request', { host: url.host, reason }), true);
  }
};

/** Undefined if the body is not JSON, such as a proxy's error page. */
export const jsonOf = (response: Response): Promise<unknown> => response.json().catch(() => undefined);
