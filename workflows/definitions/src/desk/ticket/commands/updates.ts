import { updatedPublicly } from '../recurring-clocks.ts';
import type { Handler } from './handler.ts';
import { markRead } from './messages.ts';

export const updates: Handler<'updates'> = (draft, { text, visibility, attachments, mentions }, at) => {
  draft.emit({
    kind: visibility === 'public' ? 'update-posted' : 'note-added',
    at,
    data: { text, attachments, mentions },
  });
  if (visibility !== 'public') return;
  updatedPublicly(draft, at);
  markRead(draft, {}, at);
};
