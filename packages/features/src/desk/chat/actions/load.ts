/** Reads a chat: its turns, the agents' replies, and its state after what has happened since the last turn. */

import { asksForSite, idle, withPerson } from '@perennial/domain/desk/chat/dialogue';
import { type ChatState, chatLimits, type Turn } from '@perennial/domain/desk/chat/rules';
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { chatMessages } from '@perennial/messages/desk/chat';
import type { UseCaseDeps } from '../../../deps.ts';
import { vendorScope } from '../../inbound/actions/deps.ts';
import { type AgentReply, agentReplies } from './agent-replies.ts';
import { type Chat, refOf, scopeOf } from './chat.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

export type Loaded = {
  turns: Turn[];
  replies: AgentReply[];
  state: ChatState;
  ticket?: TicketRecord | undefined;
  /** A report that is not on a ticket, and that no agent has handled. */
  unfinished?: { draft: string; message: InboundMessage } | undefined;
};

/** Replies are shown for this many of the chat's most recent tickets. */
const followedTickets = 3;

/** Follows an adoption from the triage inbox, and a merge. */
const currentTicket = async ({ store }: Deps, chat: Chat, { ticket, waiting }: ChatState) => {
  const queued = waiting && (await store.inbound.get(vendorScope({ ...chat, id: waiting }), waiting));
  const no = ticket ?? (queued ? queued.ticket : undefined);
  const read = async (one: string) => (await store.tickets.get(scopeOf(chat), one))?.record;
  const record = no === undefined ? undefined : await read(no);
  return {
    record: record?.merged ? await read(record.merged.into) : record,
    isWaiting: Boolean(queued && queued.outcome === 'triage' && !queued.triage?.handled),
  };
};

/** Once an agent has made a ticket of an unfinished report, the chat goes on with that ticket. */
const followUnfinished = async (
  { store }: Deps,
  chat: Chat,
  { state, unfinished }: Turn,
): Promise<Pick<Loaded, 'state' | 'unfinished'>> => {
  const message =
    unfinished && (await store.inbound.get(vendorScope({ ...chat, id: 'chat' }), unfinished.inbound));
  if (!message) return { state };
  if (!message.triage?.handled) return { state, unfinished: { draft: unfinished.draft, message } };
  const isAdopted = message.adoption && message.ticket && state.step !== 'person';
  return { state: isAdopted ? withPerson({ ticket: message.ticket }, chatMessages(chat.locale)) : state };
};

export const loadChat = async (deps: Deps, chat: Chat): Promise<Loaded> => {
  const t = chatMessages(chat.locale);
  const turns = await deps.store.chats.recent(refOf(chat));
  const last = turns.at(-1);
  if (!last) return { turns, replies: [], state: idle({}, t) };

  const { state: left, unfinished } = await followUnfinished(deps, chat, last);
  const { record, isWaiting } = await currentTicket(deps, chat, left);
  const since = new Map<string, number>();
  for (const { state, at } of turns)
    if (state.ticket && !since.has(state.ticket)) since.set(state.ticket, at);
  const from = record ? (since.get(record.no) ?? last.at) : 0;
  if (record) since.delete(record.no);
  const followed = [...since, ...(record ? [[record.no, from] as const] : [])].slice(-followedTickets);
  const perTicket = await Promise.all(
    followed.map(async ([no, begun]) =>
      (await agentReplies(deps.store, scopeOf(chat), no, t)).filter(({ at }) => at >= begun),
    ),
  );

  const ticket = record && !isEnded(record.state) ? record : undefined;
  const answeredAt = (ticket && perTicket.at(-1)?.at(-1)?.at) ?? 0;
  const quietMs = deps.now() - Math.max(last.at, answeredAt);
  const { step } = left;
  const stateNow = (): ChatState => {
    // Once an agent has written, the next message is an answer to them and not a question for the assistant.
    const isWithPerson = step === 'person' || (step === 'idle' && answeredAt > last.at);
    if (isWithPerson && quietMs < chatLimits.handoverMs) {
      if (ticket && asksForSite(left) && answeredAt <= last.at && sourceOf(ticket, 'site') !== 'stated')
        return { ...left, ticket: ticket.no };
      if (ticket) return withPerson({ ticket: ticket.no }, t);
      if (isWaiting) return withPerson({ waiting: last.state.waiting }, t);
    }
    if (quietMs >= chatLimits.draftMs) return idle({}, t);
    if (step === 'idle' && quietMs >= chatLimits.questionMs) return idle({ ticket: ticket?.no }, t);
    return isWithPerson ? idle({}, t) : { ...last.state, ticket: ticket?.no };
  };
  const state = stateNow();
  return { turns, replies: perTicket.flat(), state, unfinished, ticket: state.ticket ? ticket : undefined };
};
