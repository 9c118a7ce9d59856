import type { ChannelConfig, ChannelKind, OpenChannel } from '@perennial/domain/channel/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Text } from '@perennial/messages/message';

export type ChannelDraft = Pick<ChannelConfig, 'id' | 'kind' | 'name' | 'enabled'> & {
  settings: object;
  credentials: object;
};

export type ChannelRef = Pick<ChannelConfig, 'tenant' | 'id'>;

export interface ChannelRepository {
  /** Creates or replaces it, with an audit event that holds no credential. */
  put(scope: Scope, draft: ChannelDraft, reason?: string): Promise<ChannelConfig>;
  list(scope: Scope): Promise<ChannelConfig[]>;
  remove(scope: Scope, id: string, reason: string): Promise<ChannelConfig | undefined>;
  /** The enabled channels of a kind; without a tenant, those of every vendor. */
  enabled<K extends ChannelKind>(kind: K | readonly K[], tenant?: string): Promise<ChannelConfig<K>[]>;
  /** With its credentials, enabled or not. Undefined if it does not exist, or is of another kind than the one given. */
  open<K extends ChannelKind = ChannelKind>(ref: ChannelRef, kind?: K): Promise<OpenChannel<K> | undefined>;
  /** Records for the health display that the channel worked just now, or why it failed. */
  report(ref: ChannelRef, error?: Text | string): Promise<void>;
  /** Takes or renews the right to listen on the channel, so that one process does at a time. */
  lease(ref: ChannelRef, holder: string, leaseMs: number): Promise<boolean>;
  /** The adapter's position in its source, as last given to `inbound.accept`. */
  cursor(ref: ChannelRef): Promise<string | undefined>;
}
