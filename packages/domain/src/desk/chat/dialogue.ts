/** What the dialogue's reducer takes and returns. */
import type { ChatTranslate } from '@perennial/messages/desk/chat';
import type { TicketFacts } from '../inbound/rules.ts';
import type { MessageAttachment } from '../ticket/message/rules.ts';
import type { ChatInput, ChatState, Choice, Citation, Draft, Reply } from './rules.ts';

/** `names` has every name that a user may type for it, and `label` the one in their language. */
export type Place = { id: string; label: string; names: string[] };

export type DialogueContext = {
  t: ChatTranslate;
  /** Of this turn. */
  key: string;
  sites: (Place & { modules: Place[] })[];
  /** What the surface knows already. */
  known: { site?: string | undefined; module?: string | undefined };
  /** Whether the state's ticket is a P1 that is not resolved yet. */
  hasEmergency: boolean;
};

export type Purpose = 'ticket' | 'emergency' | 'handover' | 'addition' | 'message';

/** Work for the caller, who passes its result back as the next event. */
export type Action =
  | { kind: 'search'; question: string }
  | { kind: 'read'; no: string }
  | { kind: 'locate'; ticket: string; site: string }
  | { kind: 'status'; no?: string | undefined }
  | { kind: 'open'; purpose: Purpose; draft: Draft; facts: TicketFacts }
  /** Without `ticket`, the message joins the one that waits in the triage inbox. */
  | {
      kind: 'append';
      purpose: Purpose;
      ticket: string | undefined;
      text: string;
      files: MessageAttachment[];
    };

export type DialogueEvent =
  | ({ kind: 'input' } & ChatInput)
  | { kind: 'articles'; articles: Citation[] }
  /** `open` is the ticket that was asked for, if it takes messages. */
  | { kind: 'statuses'; text: string; open?: string | undefined }
  | {
      kind: 'delivered';
      purpose: Purpose;
      inbound: string;
      ticket?: { no: string; status: string; lacksSite?: boolean };
    }
  | { kind: 'located'; no: string; site: string };

export type Move = {
  state: ChatState;
  replies: Reply[];
  action?: Action;
  /** The user said that the draft needs nobody. */
  isSettled?: boolean;
};

export const choicesOf = (
  t: ChatTranslate,
  ...ids: ('open' | 'status' | 'person' | 'solved' | 'down' | 'notDown')[]
): Choice[] => ids.map((id) => ({ id, label: t(`choice.${id}`) }));

export const addTo = (no: string | undefined, t: ChatTranslate): Choice[] =>
  no ? [{ id: `add:${no}`, label: t('choice.add', { no }) }] : [];

export const idle = ({ ticket }: Pick<ChatState, 'ticket'>, t: ChatTranslate): ChatState => ({
  step: 'idle',
  choices: choicesOf(t, 'open', 'status', 'person'),
  ticket,
});

export const withPerson = (about: Pick<ChatState, 'ticket' | 'waiting'>, t: ChatTranslate): ChatState => ({
  step: 'person',
  choices: [{ id: 'menu', label: t('choice.leave') }],
  ...about,
});

export const asksForSite = ({ choices }: ChatState): boolean =>
  choices.some(({ id }) => id.startsWith('site:'));

export const isDrafting = ({ step }: ChatState): boolean => step !== 'idle' && step !== 'person';
