import type { Draft, Emission } from '../draft.ts';
import { handleMessage } from '../recurring-clocks.ts';
import type { Handler } from './handler.ts';
import { endHold } from './resume.ts';

/** Starts the reply clock and ends a hold on the customer. */
export const awaitReply = (draft: Draft, data: Emission['data'], at: number): void => {
  draft.emit({ kind: 'message-received', at, data });
  handleMessage(draft, at);
  if (draft.state.record.hold?.on === 'customer') endHold(draft, at);
};

/** On a resolved ticket a message may say "thanks" or "still broken": it needs a reader, not a clock. */
export const messages = (draft: Draft, data: Emission['data'], at: number): void => {
  const { record } = draft.state;
  if (record.state !== 'resolved') {
    awaitReply(draft, data, at);
    return;
  }
  record.unreadSince ??= at;
  draft.emit({ kind: 'message-received', at, data: { ...data, afterResolution: true } });
};

/** Resumes automatic closing with the time that was left when the message arrived. */
export const markRead: Handler<'mark-read'> = ({ state: { record }, emit }, _, at) => {
  if (record.unreadSince === undefined) return;
  record.autoCloseSuspendedMs = (record.autoCloseSuspendedMs ?? 0) + at - record.unreadSince;
  delete record.unreadSince;
  emit({ kind: 'message-read', at });
};
