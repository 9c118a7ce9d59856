/** Chooses the channels on which a recipient is notified. Features never choose them themselves. */
import type { NoticeChannel, PreferredChannel } from './rules.ts';

export const robotKinds = [
  'wecom-robot',
  'dingtalk-robot',
  'feishu-robot',
] as const satisfies NoticeChannel[];
export type RobotKind = (typeof robotKinds)[number];

/** A recipient's addresses. A webhook's address is its id. */
export type Addresses = {
  readonly [K in 'email' | 'phone' | 'wecom' | 'webhook' | 'wecom-kf' | RobotKind]?: string | undefined;
};

export type Route = { channel: NoticeChannel; address: string };

export type Addressee = {
  contacts: Addresses;
  preferredChannel?: PreferredChannel | undefined;
  /** The conversation in which the recipient last wrote. It comes before every other channel. */
  replyTo?: Route | undefined;
};

/** Whether the channel reaches a person, so that its address and text are personal data. */
export const isPersonalChannel = (channel: NoticeChannel): boolean =>
  channel !== 'webhook' && !robotKinds.some((kind) => kind === channel);

export const addressOn = (contacts: Addresses, channel: NoticeChannel): string | undefined =>
  contacts[channel === 'sms' || channel === 'voice' ? 'phone' : channel];

/** Used without being named. A phone number or a WeCom id alone does not mean that the vendor can send to it. */
const defaultChannels = ['email', 'webhook', ...robotKinds] as const;

/**
 * The routes to try, in order: `replyTo`, the contract's channel, the recipient's preferred one, and the default.
 * Contracts name email for nearly everything, so email comes after the preference. Empty if nothing reaches the recipient.
 */
export const routesTo = (
  { contacts, preferredChannel, replyTo }: Addressee,
  byContract?: NoticeChannel,
): Route[] => {
  const usual = defaultChannels.find((channel) => contacts[channel]);
  const named = [byContract, preferredChannel].filter((channel) => channel !== 'email');
  const routes = replyTo ? [replyTo] : [];
  for (const channel of [...named, usual]) {
    const address = channel && addressOn(contacts, channel);
    if (channel && address && !routes.some((route) => route.channel === channel))
      routes.push({ channel, address });
  }
  return routes;
};

export const isReachable = (person: Addressee & { deactivatedAt?: string | undefined }): boolean =>
  person.deactivatedAt === undefined && routesTo(person).length > 0;
