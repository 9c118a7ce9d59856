/** Chooses the channel on which a recipient is notified. Features never choose it themselves. */
import { type NoticeChannel, noticeChannels } from './rules.ts';

/** A recipient's addresses by channel. A webhook's address is its id. */
export type Addresses = { readonly [C in NoticeChannel]?: string | undefined };

export type Route = { channel: NoticeChannel; address: string };

/** Whether the channel reaches a person, so that its address and text are personal data. */
export const isPersonalChannel = (channel: NoticeChannel): boolean => channel !== 'webhook';

/**
 * The contract's channel if the recipient has an address on it, otherwise the first channel on which they have one.
 * Returns undefined if the recipient cannot be reached.
 */
export const routeTo = (contacts: Addresses, byContract?: NoticeChannel): Route | undefined => {
  for (const channel of byContract ? [byContract, ...noticeChannels] : noticeChannels) {
    const address = contacts[channel];
    if (address) return { channel, address };
  }
  return undefined;
};

export const isReachable = (person: { contacts: Addresses; deactivatedAt?: string | undefined }): boolean =>
  person.deactivatedAt === undefined && routeTo(person.contacts) !== undefined;
