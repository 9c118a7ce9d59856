import { chatMessage } from '@perennial/domain/desk/chat/schema';
import { chatMessages } from '@perennial/messages/desk/chat';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { readBody } from '@perennial/service-kit/body';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { instant, model } from '@perennial/service-kit/response';
import { toResponse } from '@perennial/service-kit/to-response';
import type { Context } from 'hono';
import { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';
import { withFiles } from '../../ticket/api/index.ts';
import { type Chat, scopeOf } from '../actions/chat.ts';
import { loadChat } from '../actions/load.ts';
import { takeTurn } from '../actions/take-turn.ts';

export const chatSchema = model('Chat', {
  lines: z
    .array(
      model('ChatLine', {
        id: z.string(),
        from: z.enum(['user', 'assistant', 'agent']),
        name: z.string().optional().describe('Of the agent'),
        at: instant.optional(),
        text: z.string(),
        articles: z
          .array(
            z.object({
              no: z.string(),
              title: z.string(),
              excerpt: z.string().optional(),
              passage: z.string().optional(),
            }),
          )
          .optional(),
      }),
    )
    .describe('Oldest first'),
  choices: z.array(z.object({ id: z.string(), label: z.string() })),
  withPerson: z.boolean().describe('Whether the assistant is silent, and messages go to a person'),
  ticket: z.string().optional(),
});

export const chatView = async (deps: IntakeDeps, chat: Chat) => {
  const { turns, replies, state } = await loadChat(deps, chat);
  const lines = [
    ...turns.flatMap(({ seq, at, said, replies: answers }) => [
      { id: `${seq}`, from: 'user' as const, at, text: said },
      ...answers.map((reply, i) => ({ id: `${seq}.${i}`, from: 'assistant' as const, at, ...reply })),
    ]),
    ...replies.map((reply) => ({ from: 'agent' as const, ...reply })),
  ].sort((a, b) => a.at - b.at);
  return toResponse(chatSchema, {
    lines: [{ id: 'greeting', from: 'assistant', text: chatMessages(chat.locale)('greeting') }, ...lines],
    choices: state.choices,
    withPerson: state.step === 'person',
    ticket: state.ticket,
  });
};

/** Takes the request's message as a turn, and returns the chat after it. */
export const postMessage = async (c: Context<AppEnv>, deps: IntakeDeps, chat: Chat) => {
  const key = idempotencyKey(c) ?? crypto.randomUUID();
  const {
    text = '',
    choice,
    attachments: files,
  } = await withFiles(deps.store, scopeOf(chat), await readBody(c, chatMessage));
  const input = choice ? { choice } : { text, ...(files && { files }) };
  await takeTurn(deps, chat, { input, key, at: c.var.receivedAt });
  return chatView(deps, chat);
};
