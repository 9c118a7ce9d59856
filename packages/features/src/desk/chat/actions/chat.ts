import type { InboundDraft, Sender } from '@perennial/domain/desk/inbound/rules';
import { listedAt } from '@perennial/domain/platform/access/site-contact';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Locale } from '@perennial/messages/translate';
import { hashOf } from '@perennial/store/core/hash';
import type { ChatRef } from '@perennial/store/desk/chat/repository';

/** One user's chat on one surface. The surface has authenticated the user. */
export type Chat = {
  tenant: string;
  surface: 'portal' | 'widget' | 'wecom';
  /** The configured channel; absent for the portal. */
  source?: string | undefined;
  /** The surface's own id of the user. */
  userId: string;
  sender: Sender;
  locale: Locale;
  /** Where the user is in the ERP. */
  module?: string | undefined;
  screen?: string | undefined;
  replyTo?: InboundDraft['replyTo'];
};

export const refOf = ({ tenant, surface, source = '', userId, sender: { customer } }: Chat): ChatRef => ({
  tenant,
  customer,
  chat: hashOf([surface, source, customer, userId]).slice(0, 32),
});

/** Reads as a user of the sender's customer, so that no surface reaches further than the portal. */
export const scopeOf = (chat: Chat): Scope => {
  const { customer, person = 'contact', name } = chat.sender;
  const actor = { id: person, kind: 'customer', role: 'customer', name } as const;
  return {
    tenant: chat.tenant,
    customer,
    ...listedAt(chat.sender),
    actor,
    requestId: `chat/${refOf(chat).chat}`,
  };
};

/** Erasure recognises a person by this. */
export const addressOf = ({ surface, sender, userId }: Chat): string =>
  surface === 'wecom' ? userId : (sender.email ?? userId);

/** The inbound port takes an identity's site as stated, so it gets only one that the dialogue has settled. */
export const originOf = (chat: Chat, site?: string): Pick<InboundDraft, 'channel' | 'source' | 'from'> => {
  const { name, site: _, ...rest } = chat.sender;
  const identity = { ...rest, ...(site && { site }) };
  return {
    channel: chat.surface === 'wecom' ? 'wecom' : 'chatbot',
    from: { address: addressOf(chat), name, verified: true, identity },
    ...(chat.source && { source: chat.source }),
  };
};
