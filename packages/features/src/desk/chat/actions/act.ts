/** Carries out what the dialogue asks for. Everything that writes goes through the inbound port, and is safe to repeat. */

import type { Action, DialogueEvent } from '@perennial/domain/desk/chat/dialogue';
import type { Turn } from '@perennial/domain/desk/chat/rules';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded, openStates } from '@perennial/domain/desk/ticket/rules';
import { oneLine, shorten } from '@perennial/domain/text/rules';
import { chatMessages } from '@perennial/messages/desk/chat';
import { findAnswer, quoteArticle } from '../../article/queries/find-answer.ts';
import { isGap } from '../../article/queries/gaps.ts';
import { type InboundDeps, isRefusal } from '../../inbound/actions/deps.ts';
import { receiveInbound } from '../../inbound/actions/receive.ts';
import { statusOf, statusText } from '../../inbound/actions/status.ts';
import { agentReplies } from './agent-replies.ts';
import { type Chat, originOf, refOf, scopeOf } from './chat.ts';
import { locate } from './locate.ts';

/** The turn that is being taken, and those before it. */
export type Taking = { key: string; at: number; said: string; before: Turn[] };

const maxTranscript = 11_000;
const transcriptMs = 86_400_000;

/** The last day's turns that are not on a ticket yet. If they are too long, the end is kept. */
export const transcriptOf = ({ sender, locale, screen }: Chat, { at, said, before }: Taking): string => {
  const t = chatMessages(locale);
  const unsent = before.slice(before.findLastIndex(({ delivered }) => delivered) + 1);
  // Indented, so that a user cannot forge another speaker's line.
  const line = (name: string, text: string) =>
    t('ticket.line', { name, text: text.replaceAll('\n', '\n    ') });
  const recent = unsent.filter((turn) => at - turn.at < transcriptMs && !turn.showsTickets);
  const lines = [...recent, { said, replies: [] }].flatMap((turn) => [
    line(sender.name, turn.said),
    ...turn.replies.map(({ text, articles = [] }) =>
      line(t('ticket.assistant'), [text, ...articles.map(({ no, title }) => `${no} ${title}`)].join('\n')),
    ),
  ]);
  const head = [...(screen ? [t('ticket.screen', { screen }), ''] : []), t('ticket.transcript')];
  return [...head, lines.join('\n').slice(-maxTranscript).toWellFormed()].join('\n');
};

const contentOf = (
  chat: Chat,
  taking: Taking,
  action: Extract<Action, { purpose: string }>,
): Pick<InboundDraft, 'externalId' | 'text' | 'quoted' | 'attachments' | 'intent'> => {
  const { chat: id } = refOf(chat);
  const transcript = transcriptOf(chat, taking);
  if (action.kind === 'open') {
    const { draft, facts } = action;
    return {
      externalId: `chat/${id}/open/${draft.id}`,
      text: draft.text || chatMessages(chat.locale)('ticket.wantsPerson', { name: chat.sender.name }),
      quoted: transcript,
      attachments: draft.files,
      intent: { kind: 'open', ...facts },
    };
  }
  const { purpose, ticket, text, files } = action;
  return {
    externalId: `chat/${id}/append/${taking.key}`,
    text: purpose === 'handover' ? transcript : text,
    attachments: files,
    intent: ticket ? { kind: 'append', ticket } : { kind: 'triage', reason: 'wantsPerson' },
  };
};

const deliver = async (
  deps: InboundDeps,
  chat: Chat,
  taking: Taking,
  action: Extract<Action, { purpose: string }>,
): Promise<DialogueEvent> => {
  const { tenant, replyTo, locale } = chat;
  const content = contentOf(chat, taking, action);
  const message = await receiveInbound(deps, tenant, {
    ...content,
    ...originOf(chat),
    receivedAt: taking.at,
    ...(action.purpose === 'emergency' && { confirmsOutage: true }),
    // The port would confirm a message for triage, and the assistant is silent by then.
    ...(replyTo && content.intent?.kind !== 'triage' && { replyTo }),
  });
  const no = message.outcome === 'triage' ? undefined : message.ticket;
  const record = no && (await deps.store.tickets.get(scopeOf(chat), no))?.record;
  const ticket = record && {
    no: record.no,
    status: statusText([statusOf(record)], locale),
    lacksSite: sourceOf(record, 'site') !== 'stated',
  };
  return { kind: 'delivered', purpose: action.purpose, inbound: message.id, ...(ticket && { ticket }) };
};

const listTickets = async ({ store }: InboundDeps, chat: Chat): Promise<string> => {
  const { sender, locale, surface } = chat;
  const { items } = await store.tickets.list(scopeOf(chat), { state: openStates, limit: 200 });
  const isOwn = ({ requester: { name, email } }: TicketRecord): boolean =>
    email && sender.email ? email.toLowerCase() === sender.email.toLowerCase() : name === sender.name;
  // A colleague's ticket may be about the same problem, so those follow the user's own.
  const listed = items
    .toSorted((a, b) => Number(isOwn(b)) - Number(isOwn(a)))
    .slice(0, surface === 'wecom' ? 5 : 8);
  const count = items.length - listed.length;
  const more = count > 0 ? `\n${chatMessages(locale)('moreTickets', { count })}` : '';
  return `${statusText(listed.map(statusOf), locale)}${more}`;
};

const showTicket = async ({ store }: InboundDeps, chat: Chat, no: string): Promise<DialogueEvent> => {
  const t = chatMessages(chat.locale);
  const record = (await store.tickets.get(scopeOf(chat), no))?.record;
  if (!record) return { kind: 'statuses', text: statusText([], chat.locale, no) };
  const latest = (await agentReplies(store, scopeOf(chat), no, t)).at(-1);
  const reply = latest ? `\n${t('latestReply', { text: shorten(oneLine(latest.text), 300) })}` : '';
  const text = `${statusText([statusOf(record)], chat.locale)}${reply}`;
  return { kind: 'statuses', text, open: isEnded(record.state) ? undefined : no };
};

export const act = async (
  deps: InboundDeps,
  chat: Chat,
  taking: Taking,
  action: Action,
): Promise<DialogueEvent> => {
  switch (action.kind) {
    case 'search': {
      const scope = scopeOf(chat);
      const articles = await findAnswer(deps.store, scope, action.question);
      if (await isGap(deps.store, scope, action.question, articles))
        await deps.store.searchMisses.record(scope, action.question);
      return { kind: 'articles', articles };
    }
    case 'locate':
      return locate(deps, chat, taking, action).catch((e: unknown) => {
        if (!isRefusal(e)) throw e;
        // The ticket cannot move there, as under another contract. The engineer must still learn the answer.
        return deliver(deps, chat, taking, {
          kind: 'append',
          purpose: 'handover',
          ticket: action.ticket,
          text: '',
          files: [],
        });
      });
    case 'read':
      return { kind: 'articles', articles: await quoteArticle(deps.store, scopeOf(chat), action.no) };
    case 'status':
      return action.no
        ? showTicket(deps, chat, action.no)
        : { kind: 'statuses', text: await listTickets(deps, chat) };
    default:
      return deliver(deps, chat, taking, action);
  }
};
