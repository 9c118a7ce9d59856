import type { Actor } from '@perennial/domain/scope/rules';
import { type Cause, type Entry, entryOf } from '../../platform/audit/entry.ts';

/** A reply that waits for staff to review and send it. Each save gives it a new `id`. */
export type ReplyDraft = {
  id: string;
  text: string;
  by: Pick<Actor, 'id' | 'kind'>;
  /** The ticket's last event when it was saved. */
  seq: number;
  savedAt: number;
};

export type ReplyDraftRow = {
  /** `{tenant}/{ticket}/{author}` */
  _id: string;
  tenant: string;
  customer: string;
  no: string;
  draft: ReplyDraft;
  expiresAt: Date;
};

/** Has no text, and names no customer, so that the customer's audit bundle leaves it out. */
export const draftEntry = (
  cause: Cause,
  { no, draft }: ReplyDraftRow,
  action: 'saved' | 'sent' | 'discarded',
  at: number,
): Entry =>
  entryOf(cause, { type: 'reply-draft', id: no, action: `reply-draft.${action}`, at, record: draft });
