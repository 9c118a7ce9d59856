import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import { listLimits } from '@perennial/domain/desk/ticket/rules';
import type { Draft, Emission } from '../draft.ts';
import { handleMessage } from '../recurring-clocks.ts';
import type { Handler } from './handler.ts';
import { cc as changeCc } from './lists.ts';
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
  if (!data?.onlyThanks) record.unreadSince ??= at;
  draft.emit({ kind: 'message-received', at, data: { ...data, afterResolution: true } });
};

/** Later answers go to where the customer last wrote from. */
export const customerMessage = (
  draft: Draft,
  { inbound, ...message }: CommandBodies['messages'],
  at: number,
  receive = messages,
): void => {
  const { record } = draft.state;
  const { id, cc = [], replyTo, ...facts } = inbound ?? {};
  if (replyTo) record.replyTo = replyTo;
  else delete record.replyTo;
  const room = listLimits.cc - (record.cc?.length ?? 0);
  const add = cc.filter((one) => !record.cc?.includes(one)).slice(0, room);
  receive(draft, { ...message, inbound: id, ...facts }, at);
  changeCc(draft, { add }, at);
};

/** Resumes automatic closing with the time that was left when the message arrived. */
export const markRead: Handler<'mark-read'> = ({ state: { record }, emit }, _, at) => {
  if (record.unreadSince === undefined) return;
  record.autoCloseSuspendedMs = (record.autoCloseSuspendedMs ?? 0) + at - record.unreadSince;
  delete record.unreadSince;
  emit({ kind: 'message-read', at });
};
