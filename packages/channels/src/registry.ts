import type { NoticeChannel } from '@perennial/domain/platform/notice/rules';
import { type EmailOptions, emailChannel } from './email.ts';
import type { Channel } from './port.ts';
import { type WebhookOptions, webhookChannel } from './webhook.ts';

/** A delivery on a channel that is missing here goes to its fallback. */
export type Channels = Partial<Record<NoticeChannel, Channel>>;

export const createChannels = (options: EmailOptions & WebhookOptions) => {
  const email = emailChannel(options);
  const channels = { email, webhook: webhookChannel(options) } satisfies Channels;
  return { channels, close: email.close };
};
