import type { mongo } from 'mongoose';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import type { TicketRow } from '../../desk/ticket/row.ts';
import { type ArchiveIndexRow, pageOf, pageWith } from './row.ts';

/**
 * Notes tickets in the transaction that archives them. Two processes that archive into one page at the same moment
 * conflict, and the later one repeats its transaction: with 500 tickets to a page and weeks between closing and
 * archiving that is rare, and cheaper than putting many small rows together for every reader.
 */
export const indexArchived = async (
  { archiveIndex }: StoreContext['rows'],
  session: Session,
  archived: readonly TicketRow[],
): Promise<void> => {
  const pages = Map.groupBy(archived, ({ tenant, number }) => `${tenant}/${pageOf(number)}`);
  const found = await archiveIndex.find({ _id: { $in: [...pages.keys()] } }, { session }).toArray();
  const writes = [...pages].flatMap(([_id, tickets]): mongo.AnyBulkWriteOperation<ArchiveIndexRow>[] => {
    const [first] = tickets;
    if (!first) return [];
    const old = found.find((page) => page._id === _id);
    const row = pageWith({ tenant: first.tenant, page: pageOf(first.number), old }, tickets);
    return [old ? { replaceOne: { filter: { _id }, replacement: row } } : { insertOne: { document: row } }];
  });
  await archiveIndex.bulkWrite(writes, { session });
};
