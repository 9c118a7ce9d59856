import { updatedPublicly } from '../recurring-clocks.ts';
import type { Handler } from './handler.ts';

/** The first response confirms that a person has taken the ticket, and gives the plan. */
export const respond: Handler<'respond'> = (draft, { seenSeq: _, ...plan }, at) => {
  const { record } = draft.state;
  record.milestones.acknowledgedAt ??= at;
  record.milestones.respondedAt ??= at;
  record.plan = { ...plan, at, by: draft.actor.id };
  record.state = 'responded';
  const { nextSteps, ...words } = plan;
  draft.emit({ kind: 'responded', at, data: { ...words, nextSteps: nextSteps.map((s) => ({ ...s })) } });
  updatedPublicly(draft, at);
};
