/** Messages to the vendor's staff through the self-built app. */

import { createHash } from 'node:crypto';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import { oneLine } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { type Channel, DeliveryFailed, type Message } from '../port.ts';
import { type ProviderStore, withChannel, withinLimit } from '../provider.ts';
import type { WecomApi } from './api.ts';
import { unlessErrcode } from './errors.ts';
import { inert, splitLink, textMessage } from './text.ts';

type App = OpenChannel<'wecom-app'>;

const sent = z.object({ invaliduser: z.string().optional(), unlicenseduser: z.string().optional() });

/** One member. `|` would name several, and `@all` everybody. */
const userId = /^[a-z\d][\w.@-]{0,63}$/i;

/** The task id was used before: an earlier attempt sent this card. */
const taskIdInUse = 42014;

/** The console page, behind the sign-in with WeCom. */
const signInUrl = ({ tenant, id }: App, page: string): string => {
  const { origin, pathname, search } = new URL(page);
  return `${origin}/auth/wecom/${tenant}/${id}?${new URLSearchParams({ next: pathname + search })}`;
};

const contentOf = (app: App, { key, subject, text: whole, card, locale = 'zh-CN' }: Message) => {
  const [text, link] = splitLink(whole);
  if (card?.acknowledge === undefined)
    return textMessage(`${subject}\n${text}`, card ? signInUrl(app, card.url) : link);
  const t = mailMessages(locale);
  return {
    msgtype: 'template_card',
    template_card: {
      card_type: 'button_interaction',
      task_id: createHash('sha256').update(key).digest('hex'),
      main_title: { title: oneLine(inert(subject), 36) },
      sub_title_text: oneLine(inert(text), 160),
      button_list: [
        { type: 0, style: 1, text: t('wecom.acknowledge'), key: card.acknowledge },
        { type: 1, style: 2, text: t('wecom.open'), url: signInUrl(app, card.url) },
      ],
    },
  };
};

export const sendByApp = async (
  store: ProviderStore,
  api: WecomApi,
  app: App,
  message: Message,
): Promise<void> => {
  const { tenant, to, key, page } = message;
  if (!userId.test(to))
    throw new DeliveryFailed(msg('sender.wecom.userId', { id: JSON.stringify(to) }), {
      retryable: false,
    });
  const body = {
    touser: to,
    agentid: app.settings.agentId,
    enable_duplicate_check: 1,
    ...contentOf(app, message),
  };
  const budget = page ? 'wecom-page' : 'wecom-notice';
  await withinLimit(store, { tenant, budget, address: to.toLowerCase(), key }, async () => {
    const result = await api.call(app, 'message/send', { body }, sent).catch(unlessErrcode(taskIdInUse));
    if (result?.invaliduser || result?.unlicenseduser)
      throw new DeliveryFailed(msg('sender.wecom.81013'), { retryable: false });
  });
};

export const wecomAppChannel = (store: ProviderStore, api: WecomApi): Channel => ({
  deliver: (message) =>
    withChannel(store, { kind: 'wecom-app', tenant: message.tenant }, (app) =>
      sendByApp(store, api, app, message),
    ),
});

/** The member whom a sign-in code belongs to; undefined for somebody outside the company. */
export const memberOfCode = async (api: WecomApi, app: App, code: string): Promise<string | undefined> =>
  (await api.call(app, 'auth/getuserinfo', { query: { code } }, z.object({ userid: z.string().optional() })))
    .userid;
