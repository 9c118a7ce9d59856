import { isWriting } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { News } from '../../contracts/credit/take-breaches.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { draftEntry } from './row.ts';

const isStaffReply = (event: TicketEvent): boolean =>
  isWriting(event) && event.visibility === 'public' && event.kind !== 'message-received';

const contains = ({ data }: TicketEvent, text: string): boolean =>
  String(data.text ?? data.summary ?? data.plan).includes(text);

/** Removes the drafts whose whole text is in a new public reply, whether it came from the console, the API or by mail. */
export const removeSentDrafts = async (
  { rows, now }: StoreContext,
  session: Session,
  news: News[],
): Promise<void> => {
  const replies = news.flatMap(({ flush: { record }, missing }) =>
    missing.filter(isStaffReply).map((event) => ({ tenant: record.tenant, no: record.no, event })),
  );
  if (replies.length === 0) return;
  const tickets = replies.map(({ tenant, no }) => ({ tenant, no }));
  for (const row of await rows.replyDrafts.find({ $or: tickets }, { session }).toArray()) {
    const sent = replies.find(
      ({ tenant, no, event }) => tenant === row.tenant && no === row.no && contains(event, row.draft.text),
    );
    if (!sent) continue;
    const { actor, requestId = row.no } = sent.event;
    await rows.replyDrafts.deleteOne({ _id: row._id }, { session });
    await appendAudit(rows, session, [
      draftEntry({ tenant: row.tenant, actor, requestId }, row, 'sent', now()),
    ]);
  }
};
