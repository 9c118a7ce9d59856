/**
 * What is said between the vendor and the agent at a site that nobody reaches from outside. The agent asks, over HTTPS; each
 * side signs what it says (Ed25519), and an answer names the message it answers, so that an old one is of no use.
 */
import type { ProbeResult } from '../../probe/rules.ts';
import type { Order, OrderOutcome, Question, QuestionAnswer, SiteFacts } from '../target/rules.ts';

export type AgentWork =
  | { kind: 'execute'; order: Order }
  | { kind: 'ask'; question: Question }
  | { kind: 'facts' }
  /** Names a check of the signed set. The probe itself is never sent. */
  | { kind: 'check'; setHash: string; id: string; inputs: string[] };

/** Told again until it is answered; the journal at the site sees to it that no step runs twice. */
export type AgentTask = { id: string; work: AgentWork };

/** One of the others, by the kind of the task. `notPlanned`: it does not stand in the plan that was shown. */
export type AgentAnswer = {
  id: string;
  outcome?: OrderOutcome;
  answer?: QuestionAnswer;
  facts?: SiteFacts;
  probed?: ProbeResult;
  refused?: string;
  notPlanned?: boolean;
  unavailable?: string;
};

/** Why what was said is not listened to. */
export const agentRefusals = ['unsigned', 'stale', 'replayed', 'revoked', 'not-planned'] as const;
export type AgentRefusal = (typeof agentRefusals)[number];

/** A message that is older, or younger, than this by the vendor's clock is stale; ms. */
export const messageAgeMs = 300_000;

/** Header of the signature, base64. */
export const signatureHeader = 'x-perennial-signature';
