import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type Cause, entryOf } from '../../platform/audit/entry.ts';
import { type ChangeRow, rowOf } from './row.ts';

/** A new entry with its event, in somebody's transaction. `of`: what it is found by, where not by its number. */
export const insertChange = async (
  rows: Collections,
  session: Session,
  cause: Cause,
  record: ChangeRecord,
  own: Pick<ChangeRow, 'of'> = {},
): Promise<ChangeRow> => {
  const { no: id, customer, openedAt: at, reason } = record;
  const row = rowOf(record, { ...own, steps: [] });
  await rows.changeRecords.insertOne(row, { session });
  const noted = { type: 'change', id, customer, action: 'change.opened', at };
  await appendAudit(rows, session, [entryOf(cause, { ...noted, record, reason })]);
  return row;
};
