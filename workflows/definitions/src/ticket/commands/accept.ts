import { closeUnlessOwed } from '../close-unless-owed.ts';
import type { Handler } from './handler.ts';

export const accept: Handler<'accept'> = (draft, { note, rating }, at) => {
  const { record } = draft.state;
  if (rating !== undefined) record.rating = rating;
  record.milestones.acceptedAt = at;
  draft.emit({ kind: 'accepted', at, data: { note, rating } });
  closeUnlessOwed(draft, at, draft.actor.kind === 'customer' ? 'customer' : 'staff');
};
