import type { ChannelConfig } from '@perennial/domain/desk/channel/schema';
import type { Coded } from '@perennial/messages/message';

export type Stored = Omit<ChannelConfig, 'health' | 'settings'> & { settings: object };

export type ChannelRow = Partial<Coded<'error'>> & {
  /** `{tenant}/{id}` */
  _id: string;
  tenant: string;
  channel: Stored;
  /** The credentials as JSON, encrypted with the master key. */
  wrapped: string;
  okAt?: number;
  failedAt?: number;
  failingSince?: number;
  cursor?: string;
  holder?: string;
  heldUntil?: number;
};
