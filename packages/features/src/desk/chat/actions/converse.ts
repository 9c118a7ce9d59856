/** The chat behind WeCom: plain text with numbered choices, and at most one message for each turn. */
import { asksForSite } from '@perennial/domain/desk/chat/dialogue';
import type { Turn } from '@perennial/domain/desk/chat/rules';
import type { InboundMessage, Sender } from '@perennial/domain/desk/inbound/rules';
import { withoutControls } from '@perennial/domain/text/rules';
import { type ChatTranslate, chatMessages } from '@perennial/messages/desk/chat';
import { type InboundDeps, vendorScope } from '../../inbound/actions/deps.ts';
import { takeTurn } from './take-turn.ts';

/** WeCom cuts a text at 2,048 bytes. */
const maxBytes = 2_000;

const withinBytes = (text: string, max: number): string => {
  if (Buffer.byteLength(text) <= max) return text;
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(Math.max(0, max - 3)));
  return `${text.slice(0, read)}…`;
};

/** The choices always fit: the text before them is shortened instead. */
export const asText = ({ replies, state }: Pick<Turn, 'replies' | 'state'>, t: ChatTranslate): string[] => {
  if (replies.length === 0) return [];
  const body = replies.flatMap(({ text, articles = [] }) => [
    text,
    ...articles.map(({ no, title, excerpt, passage = '' }) =>
      `[${no}] ${title}\n${excerpt ? withinBytes(excerpt, 1_000) : withinBytes(passage, 180)}`.trim(),
    ),
  ]);
  const numbered = state.choices.map(({ label }, i) => `${i + 1}. ${withinBytes(label, 90)}`);
  const end =
    state.step === 'person' && !asksForSite(state)
      ? t('howToLeave')
      : [t('replyWithNumber'), ...numbered].join('\n');
  return [`${withinBytes(body.join('\n'), maxBytes - Buffer.byteLength(end) - 2)}\n\n${end}`];
};

export const converse = async (
  deps: InboundDeps,
  message: InboundMessage,
  sender: Sender,
): Promise<string[]> => {
  const { tenant, id, source, from, replyTo, text, attachments, receivedAt } = message;
  const { registers } = deps.store;
  const scope = vendorScope(message);
  const person =
    sender.person === undefined ? undefined : await registers.get(scope, 'people', sender.person);
  const { locale = 'zh-CN' } = person ?? (await registers.get(scope, 'customers', sender.customer)) ?? {};
  const turn = await takeTurn(
    deps,
    { tenant, surface: 'wecom', source, userId: from.address, sender, locale, replyTo },
    { input: { text: withoutControls(text).trim(), files: attachments }, key: id, at: receivedAt },
  );
  return asText(turn, chatMessages(locale));
};
