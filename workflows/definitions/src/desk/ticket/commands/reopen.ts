import { termsOfLevel } from '@perennial/domain/contracts/contract/rules';
import { startsWith } from '@perennial/domain/contracts/sla/policy/start/rules';
import { causeOf, syncClocks } from '../clocks.ts';
import { catchUp } from '../retarget.ts';
import type { TicketState } from '../state.ts';
import type { Handler } from './handler.ts';

/** The answer that cancelled the triage clock did not help, so triage or another answer is owed again. */
const resumeTriage = ({ record, terms }: TicketState): void => {
  const owed = termsOfLevel(terms, record.level).clocks.filter(
    (policy) => policy.goal === 'triage' && startsWith(policy, record.group),
  );
  for (const clock of record.clocks)
    if (clock.state === 'cancelled' && owed.some(({ name }) => name === clock.name)) clock.state = 'running';
};

/** Resumes the clocks that resolving had stopped. The time in between counts as a pause. */
export const reopen: Handler<'reopen'> = (draft, { reason, unassign }, at) => {
  const { record, pauses } = draft.state;
  const { milestones } = record;
  const resolvedAt = milestones.resolvedAt ?? at;
  if (milestones.answeredAt !== undefined) resumeTriage(draft.state);
  pauses.push({ from: resolvedAt, to: at, on: 'resolved', reason, by: draft.actor.id });
  for (const gone of ['resolvedAt', 'answeredAt', 'recordedAt', 'acceptedAt', 'closedAt'] as const)
    delete milestones[gone];
  delete record.changeRecord;
  delete record.rating;
  if (unassign) delete record.assignee;
  record.state = 'in-progress';
  draft.emit({ kind: 'reopened', at, data: { resolvedAt }, reason });
  const cause = causeOf(draft, 'reopened', at);
  syncClocks(draft.state, cause);
  catchUp(draft, cause);
};
