import { lacksChangeRecord } from '@perennial/domain/ticket/record/rules';
import type { Handler } from './handler.ts';

/** Closes the ticket, unless staff still owe its change record. */
export const accept: Handler<'accept'> = ({ state, actor, emit }, { note, rating }, at) => {
  const { record } = state;
  if (rating !== undefined) record.rating = rating;
  record.milestones.acceptedAt = at;
  emit({ kind: 'accepted', at, data: { note, rating } });
  if (lacksChangeRecord(record)) {
    state.recordAskedFor = record.milestones.resolvedAt;
    emit({ kind: 'record-missing', at });
    return;
  }
  record.state = 'closed';
  record.milestones.closedAt = at;
  emit({ kind: 'closed', at, data: { by: actor.kind === 'customer' ? 'customer' : 'staff' } });
};
