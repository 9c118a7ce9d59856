import { causeOf, syncClocks } from '../clocks.ts';
import { catchUp } from '../retarget.ts';
import type { Handler } from './handler.ts';

/** Resumes the clocks that resolving had stopped. The time in between counts as a pause. */
export const reopen: Handler<'reopen'> = (draft, { reason }, at) => {
  const { record, pauses } = draft.state;
  const { milestones } = record;
  const resolvedAt = milestones.resolvedAt ?? at;
  pauses.push({ from: resolvedAt, to: at, on: 'resolved', reason, by: draft.actor.id });
  for (const gone of ['resolvedAt', 'recordedAt', 'acceptedAt', 'closedAt'] as const) delete milestones[gone];
  delete record.changeRecord;
  delete record.rating;
  record.state = 'in-progress';
  draft.emit({ kind: 'reopened', at, data: { resolvedAt }, reason });
  const cause = causeOf(draft, 'reopened', at);
  syncClocks(draft.state, cause);
  catchUp(draft, cause);
};
