/** The chat: one dialogue behind the portal, WeCom and the widget. */
import type { Sender, TicketFacts } from '../inbound/rules.ts';
import type { MessageAttachment } from '../ticket/message/rules.ts';

const minute = 60_000;
const day = 24 * 60 * minute;

export const chatLimits = {
  characters: 2_000,
  rates: [
    { per: 'chat', max: 20, withinMs: minute },
    { per: 'chat', max: 200, withinMs: 60 * minute },
    // A widget's key can name any number of users.
    { per: 'customer', max: 2_000, withinMs: 10 * minute },
  ],
  keepDays: 90,
  /** Of the turns that are shown, and that a transcript can hold. */
  turns: 50,
  /** After this long without a message, the last question is forgotten, a half-finished ticket dropped, a handover ended. */
  questionMs: 30 * minute,
  draftMs: day,
  handoverMs: 3 * day,
  /** After this long without a message, a report that is not on a ticket goes to the triage inbox. */
  unfinishedMs: 3 * minute,
} as const;

/** The one question that stands for impact and urgency. */
export const severities = {
  user: { impact: 'user', urgency: 'normal' },
  department: { impact: 'department', urgency: 'normal' },
  blocked: { impact: 'module', urgency: 'high' },
  down: { impact: 'site', urgency: 'critical' },
} as const satisfies Record<string, TicketFacts>;
export type Severity = keyof typeof severities;
export const severityNames = ['user', 'department', 'blocked', 'down'] as const satisfies Severity[];

export type Choice = { id: string; label: string };
/** `excerpt` is the text of a quoted article, and `passage` the part of another that matches the question. */
export type Citation = { no: string; title: string; excerpt?: string; passage?: string };
export type Reply = { text: string; articles?: Citation[] };

export type Draft = {
  /** The key of the turn that began it. One draft opens one ticket, whichever turn completes it. */
  id: string;
  text: string;
  files: MessageAttachment[];
  /** These two are empty if the user does not know. */
  site?: string | undefined;
  module?: string | undefined;
  /** The module was read from the text, not chosen. */
  isModuleGuessed?: true;
  /** The question that was asked twice. It is not asked a third time. */
  repeated?: ChatState['step'];
};

export type ChatState = {
  /** In `person`, the assistant is silent and messages go to the ticket. */
  step: 'idle' | 'describe' | 'site' | 'module' | 'impact' | 'person';
  choices: Choice[];
  /** In `idle`, the last question, which a ticket or a handover starts from. */
  draft?: Draft | undefined;
  /** The open ticket that the chat last wrote to. */
  ticket?: string | undefined;
  /** The inbound message that waits in the triage inbox in place of a ticket. */
  waiting?: string | undefined;
};

export type ChatInput = { text: string; files?: MessageAttachment[] } | { choice: string };

/** A report that is not on a ticket yet. `draft` began it, and `inbound` is the message that takes it to a person. */
export type Unfinished = { draft: string; inbound: string };

export type Turn = {
  tenant: string;
  customer: string;
  chat: string;
  /** From 1. */
  seq: number;
  /** Recognises a repeat, together with the hash of the input. */
  key: string;
  inputHash: string;
  at: number;
  user: Sender & { address: string };
  /** The user's text, or the label of their choice. */
  said: string;
  replies: Reply[];
  state: ChatState;
  /** Set if the transcript up to this turn is on a ticket. */
  delivered?: true;
  /** Its replies show other tickets, so no transcript has it. */
  showsTickets?: true;
  unfinished?: Unfinished | undefined;
};
