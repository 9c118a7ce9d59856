import type { ChannelConfig } from '@perennial/domain/desk/channel/schema';

export type ChannelDraft = Pick<ChannelConfig, 'id' | 'kind' | 'name' | 'enabled'> & {
  settings: object;
  credentials: object;
};

export type ChannelRef = Pick<ChannelConfig, 'tenant' | 'id'>;
