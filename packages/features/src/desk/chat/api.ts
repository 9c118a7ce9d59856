/** The chat in the portal. */
import { chatMessage } from '@perennial/domain/desk/chat/schema';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { localeOf } from '@perennial/service-kit/language';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import type { Routes } from '../../api-deps.ts';
import { senderOf } from '../../platform/people/actions/sender-of.ts';
import type { Chat } from './actions/chat.ts';
import { chatSchema, chatView, postMessage } from './api/view.ts';

export const routes: Routes = (app, deps) => {
  const chatOf = async (c: Context<AppEnv>): Promise<Chat> => {
    const { scope } = c.var;
    const sender = await senderOf(deps.store, scope);
    return { tenant: scope.tenant, surface: 'portal', userId: scope.actor.id, sender, locale: localeOf(c) };
  };
  const shared = { permission: 'self-service.use', tag: 'Chat', response: chatSchema } as const;
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/chat',
    summary: 'Get the caller’s chat, with the agents’ replies',
    handle: async (c, { respond }) => respond(await chatView(deps, await chatOf(c))),
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/chat/messages',
    summary: 'Send a message or a choice to the chat',
    description: 'The assistant answers in the language of `Accept-Language`.',
    keyed: true,
    body: chatMessage,
    handle: async (c, { respond }) => respond(await postMessage(c, deps, await chatOf(c))),
  });
};
