/** Where a ticket is on its way, and which command takes it further. */

import type { PostedCommand, TicketStateName } from '@perennial/domain/desk/ticket/rules';
import { workStateOf } from '@perennial/domain/desk/ticket/rules';
import type { TicketDetail } from '../queries.ts';

export const steps = ['report', 'triage', 'respond', 'work', 'verify', 'close'] as const;

/** The index of the step in progress; 6 once all are done. */
const stepIn: Record<Exclude<TicketStateName, 'waiting'>, number | undefined> = {
  'new': 1,
  'triaged': 2,
  'responded': 3,
  'in-progress': 3,
  'approving': 3,
  'verifying': 4,
  'resolved': 5,
  'closed': 6,
  'cancelled': undefined,
};

export const currentStep = (ticket: Pick<TicketDetail, 'state' | 'hold'>): number | undefined => {
  const effective = workStateOf(ticket);
  return effective === 'waiting' ? undefined : stepIn[effective];
};

const onward = {
  'new': ['acknowledge', 'triage'],
  'triaged': ['respond'],
  'responded': ['start'],
  'in-progress': ['propose-fix'],
  'waiting': ['resume'],
  'approving': ['approve'],
  'verifying': ['rollback', 'verify'],
  'resolved': ['mark-read', 'close', 'accept'],
  'closed': [],
  'cancelled': [],
} as const satisfies Record<TicketStateName, readonly PostedCommand[]>;

/** A question without a plan is resolved from the composer. The six steps remain available in the menu. */
export const awaitsAnswer = ({ type, next, plan }: TicketDetail): boolean =>
  type === 'question' && next.includes('answer') && !plan;

export const nextStepOf = (ticket: TicketDetail) =>
  (awaitsAnswer(ticket) ? (['acknowledge', 'resume'] as const) : onward[ticket.state]).find((command) =>
    ticket.offer?.commands.includes(command),
  );
