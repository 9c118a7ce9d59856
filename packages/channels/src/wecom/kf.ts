/** Messages to a customer in WeChat customer service, within five messages and 48 hours of their last one. */
import { mailMessages } from '@perennial/messages/mail';
import { z } from 'zod';
import type { Channel, Message } from '../port.ts';
import { type ProviderStore, withChannel } from '../provider.ts';
import type { WecomApi } from './api.ts';
import { unlessErrcode, WecomFailed } from './errors.ts';
import { splitLink, textMessage } from './text.ts';

/** An earlier attempt sent a message with this id. */
const repeatedMsgid = 95033;

const send = async (store: ProviderStore, api: WecomApi, message: Message): Promise<void> => {
  const { tenant, to, key, subject, card, locale = 'zh-CN' } = message;
  const slot = await store.kfChats.takeSlot(tenant, to, key);
  if ('refused' in slot) throw new WecomFailed(slot.refused === 'used' ? 95001 : 95002, '');
  // A notification needs its subject, which names the ticket. A turn of the chat does not.
  const [text, link] = splitLink(card ? `${subject}\n${message.text}` : message.text);
  const tail = [link, slot.isLast && mailMessages(locale)('wecom.lastMessage')].filter(Boolean).join('\n');
  await withChannel(store, { kind: 'wecom-kf', tenant, id: slot.channel }, async (account) => {
    const body = {
      touser: to,
      open_kfid: account.settings.openKfId,
      msgid: slot.msgid,
      ...textMessage(text, tail),
    };
    await api.call(account, 'kf/send_msg', { body }, z.object({})).catch(unlessErrcode(repeatedMsgid));
  });
};

export const wecomKfChannel = (store: ProviderStore, api: WecomApi): Channel => {
  // The dispatcher sends in parallel, but one chat's messages must arrive in order.
  const last = new Map<string, Promise<void>>();
  return {
    deliver(message) {
      const chat = `${message.tenant}/${message.to}`;
      const run = () => send(store, api, message);
      const next: Promise<void> = (last.get(chat)?.then(run, run) ?? run()).finally(() => {
        if (last.get(chat) === next) last.delete(chat);
      });
      last.set(chat, next);
      return next;
    },
  };
};
