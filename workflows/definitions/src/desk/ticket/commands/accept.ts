import { closeUnlessOwed } from '../close-unless-owed.ts';
import { endUndelivered } from './delivery.ts';
import type { Handler } from './handler.ts';

/** The last rating counts. */
export const rate: Handler<'rate'> = ({ state: { record }, emit }, { note, rating }, at) => {
  if (rating !== undefined) record.rating = rating;
  record.milestones.acceptedAt ??= at;
  endUndelivered(record, at);
  emit({ kind: 'accepted', at, data: { note, rating } });
};

export const accept: Handler<'accept'> = (draft, body, at) => {
  rate(draft, body, at);
  closeUnlessOwed(draft, at, draft.actor.kind === 'customer' ? 'customer' : 'staff');
};
