import {
  attachmentsOf,
  isWriting,
  type MessageAttachment,
} from '@perennial/domain/desk/ticket/message/rules';
import { useMe } from '../../../../api/me.ts';
import { useStoredDraft } from '../../../../parts/drafts.ts';
import type { TimelineEvent } from '../queries.ts';

export type Draft = {
  text: string;
  isNote: boolean;
  files: MessageAttachment[];
  /** Ids that were chosen from the list of colleagues. */
  picked: string[];
  /** The saved reply whose actions run when the reply is sent. */
  macro?: string | undefined;
  /** The ids of the server's draft replies that the text began with. They are removed once it is sent. */
  used?: string[] | undefined;
  /** The last event that was on the page when the writing began. */
  seenSeq: number;
  /** The idempotency key. A retry reuses it, even after a reload; an edit makes a new one. */
  key: string;
};

export const isBlank = ({ text, files }: Draft): boolean => text.trim() === '' && files.length === 0;

/** Whether the event has exactly this draft. */
export const isSentAs = (draft: Draft, event: TimelineEvent): boolean =>
  !isBlank(draft) &&
  isWriting(event) &&
  (event.data.text ?? event.data.summary ?? event.data.plan) === draft.text.trim() &&
  attachmentsOf(event).length === draft.files.length &&
  (event.visibility === 'internal') === draft.isNote;

/** One draft per user and ticket. `lastSeq` is the last event on the page now. */
export const useDraft = (no: string, lastSeq: number) => {
  const { tenant, id } = useMe();
  const [stored, update] = useStoredDraft<Draft>(`${tenant}/${id}/${no}`);
  const blank: Draft = { text: '', isNote: false, files: [], picked: [], seenSeq: lastSeq, key: '' };
  const edit = (change: (draft: Draft) => Partial<Draft>): void =>
    update((before = blank) => {
      const seenSeq = isBlank(before) ? lastSeq : before.seenSeq;
      const begun = { ...before, seenSeq, used: before.text.trim() === '' ? undefined : before.used };
      const after = { ...begun, ...change(begun), key: crypto.randomUUID() };
      return after.text === '' && after.files.length === 0 && !after.isNote ? undefined : after;
    });
  return [stored ?? blank, edit] as const;
};
