import { etagOf, preconditionOn, requireMatch } from '@perennial/domain/platform/version/precondition';
import type { Collections } from '../../core/collections.ts';
import type { Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';

/**
 * Checks If-Match for the events that a transaction is about to append. Of two concurrent writers, one fails on the
 * duplicate event id, runs again and is refused here.
 */
export const checkVersions = async (
  { audit }: Collections,
  session: Session,
  appended: Rows['audit'][],
): Promise<void> => {
  const checked = new Set<string>();
  for (const row of appended) {
    const precondition = preconditionOn(row);
    if (!precondition) continue;
    const { tenant, stream, seq } = row;
    const { etags, written } = precondition;
    if (etags && !checked.has(stream))
      requireMatch(
        stream,
        etags,
        etagOf(await audit.findOne({ _id: `${tenant}/${stream}/${seq - 1}` }, { session })),
      );
    checked.add(stream);
    // The request may write the record again, on top of its own change.
    etags?.push(etagOf(row));
    written.set(stream, etagOf(row));
  }
};
