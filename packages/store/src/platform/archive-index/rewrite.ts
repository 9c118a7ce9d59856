import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { firstNumber, newestNumbers } from '../../desk/ticket/number.ts';
import { promisesOf } from './promises.ts';
import { pageOf, pageSize } from './row.ts';
import { indexArchived } from './write.ts';

/** Of what this file writes: a store that has another one is written anew. */
const layout = 4;
/** Id of the row in `counters` that holds the layout. */
export const archiveIndexMark = 'archive-index';

type Page = { tenant: string; page: number };

const numbersOn = ({ tenant, page }: Page) => ({
  tenant,
  number: { $gte: page * pageSize, $lt: (page + 1) * pageSize },
});

/** Rebuilds one page of the index from the archive. */
export const reindexPage = async (
  rows: StoreContext['rows'],
  session: Session,
  page: Page,
): Promise<void> => {
  const archived = await rows.archive.find(numbersOn(page), { session }).toArray();
  await rows.archiveIndex.deleteOne({ _id: `${page.tenant}/${page.page}` }, { session });
  if (archived.length > 0) await indexArchived(rows, session, archived);
};

/** Whoever archives into the page meanwhile conflicts with this, and comes after it. */
const rewritePage = ({ rows, transact }: StoreContext, page: Page): Promise<void> =>
  transact(async (session) => {
    await reindexPage(rows, session, page);
    const open = await rows.tickets.find(numbersOn(page), { session }).toArray();
    for (const { _id, record, promises } of open)
      if (promises !== promisesOf(record))
        await rows.tickets.updateOne({ _id }, { $set: { promises: promisesOf(record) } }, { session });
  });

/** Writes what lists and figures read anew from the tickets themselves, while everybody goes on working. */
export const rewriteArchiveIndex = async (store: StoreContext): Promise<void> => {
  for (const { tenant, newest } of await newestNumbers(store.rows))
    for (let page = pageOf(firstNumber); page <= pageOf(newest); page += 1)
      await rewritePage(store, { tenant, page });
};

/** Does so where the store was written before there was an index, or for another layout. */
export const ensureArchiveIndex = async (store: StoreContext): Promise<void> => {
  const { counters } = store.rows;
  const before = await counters.findOne({ _id: archiveIndexMark });
  if (before?.value === layout) return;
  await rewriteArchiveIndex(store);
  await store.transact(async (session) => {
    await counters.deleteOne({ _id: archiveIndexMark }, { session });
    await counters.insertOne({ _id: archiveIndexMark, value: layout }, { session });
  });
};
