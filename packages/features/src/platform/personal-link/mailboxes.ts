import type { ChannelConfig } from '@perennial/domain/desk/channel/schema';
import type { Store } from '../../store.ts';

export type MailChannel = ChannelConfig<'imap' | 'email-gateway'>;

/** A vendor's enabled mail channels, in the order of their ids. */
export const mailChannels = ({ channels }: Pick<Store, 'channels'>, tenant: string): Promise<MailChannel[]> =>
  channels
    .enabled(['imap', 'email-gateway'], tenant)
    .then((all) => all.toSorted((a, b) => a.id.localeCompare(b.id)));
