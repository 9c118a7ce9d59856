/** Draft replies, one for each ticket and author. They are for staff only, so callers check that permission first. */
import { randomUUID } from 'node:crypto';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { draftEntry, type ReplyDraft, type ReplyDraftRow } from './row.ts';

export const replyDraftDays = 30;

export const replyDraftRepository = ({ rows, transact, now }: StoreContext) => ({
  /** Oldest first. */
  async list({ tenant }: Scope, no: string): Promise<ReplyDraft[]> {
    const found = await rows.replyDrafts.find({ tenant, no }).toArray();
    return found.map(({ draft }) => draft).toSorted((a, b) => a.savedAt - b.savedAt);
  },
  /** Replaces the caller's earlier draft for this ticket. A repeat changes nothing. */
  save: (scope: Scope, { no, customer, seq }: TicketRecord, text: string): Promise<ReplyDraft> =>
    transact(async (session) => {
      const { tenant, actor } = scope;
      const _id = `${tenant}/${no}/${actor.id}`;
      const old = await rows.replyDrafts.findOne({ _id }, { session });
      if (old?.draft.text === text && old.draft.seq === seq) return old.draft;
      const savedAt = now();
      const draft = { id: randomUUID(), text, by: { id: actor.id, kind: actor.kind }, seq, savedAt };
      const expiresAt = new Date(savedAt + replyDraftDays * dayMs);
      const row: ReplyDraftRow = { _id, tenant, customer, no, draft, expiresAt };
      await rows.replyDrafts.replaceOne({ _id }, row, { upsert: true, session });
      await appendAudit(rows, session, [draftEntry(scope, row, 'saved', savedAt)]);
      return draft;
    }),
  /** Does nothing if the draft is gone or was replaced. */
  remove: (scope: Scope, no: string, id: string, outcome: 'sent' | 'discarded'): Promise<void> =>
    transact(async (session) => {
      const row = await rows.replyDrafts.findOne({ 'tenant': scope.tenant, no, 'draft.id': id }, { session });
      if (!row) return;
      await rows.replyDrafts.deleteOne({ _id: row._id }, { session });
      await appendAudit(rows, session, [draftEntry(scope, row, outcome, now())]);
    }),
});
