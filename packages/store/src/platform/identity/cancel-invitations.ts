import { personRow } from '@perennial/domain/customers/register/schema';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import type { RowWrite } from '../../customers/register/write-row.ts';
import { unusedAt, viewOfLink } from './links.ts';
import { note } from './note.ts';

const emailOf = (row: unknown): string | undefined => personRow.parse(row).contacts.email?.toLowerCase();

/** An address that was replaced or removed may be a stranger's, so its unused invitations expire. */
export const cancelMisaddressedInvitations = async (
  rows: Collections,
  session: Session,
  writes: readonly RowWrite[],
): Promise<void> => {
  for (const { old, next, by, at, reason } of writes) {
    if (old?.register !== 'people') continue;
    const email = emailOf(old.row);
    if (email === undefined || email === emailOf(next.row)) continue;
    const { tenant, id: person } = old;
    const unused = rows.links.find(
      { tenant, person, email, purpose: 'invitation', ...unusedAt(at) },
      { session },
    );
    for (const link of await unused.toArray()) {
      await rows.links.updateOne({ _id: link._id }, { $set: { expiresAt: at } }, { session });
      const record = { ...viewOfLink(link), expiresAt: at };
      await note(
        rows,
        session,
        { ...by, tenant },
        { type: 'link', id: link.id, action: 'invitation.cancelled', at, rev: 2, record, reason },
      );
    }
  }
};
