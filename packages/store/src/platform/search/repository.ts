import type { StoreContext } from '../../core/context.ts';
import { indexer } from './indexer.ts';
import { paced } from './paced.ts';
import { indexJobs, waitingJobs } from './pending.ts';
import { searchQuery } from './query.ts';
import { segmentRows } from './segments.ts';
import { readSynonyms } from './vocabulary.ts';

export const searchRepository = (store: StoreContext) => {
  const { rows } = store;
  const stored = segmentRows(rows);
  const index = indexer(store, stored);
  return {
    query: searchQuery(rows, stored),
    /** The tenant's active groups of synonyms, folded. */
    synonyms: (tenant: string): Promise<string[][]> => readSynonyms(rows, tenant),
    /** Does one step of indexing for each tenant that needs it. Returns whether more may be waiting. */
    index,
    /** As `index`, but lets a few recent changes wait. Returns the ms until it has more to do, or Infinity. */
    indexIfDue: paced(rows, store.now, index),
    /** Whether the tenant has imported or older tickets that cannot be found yet. */
    async isIndexing(tenant: string): Promise<boolean> {
      const [backfilling, imported] = await Promise.all([
        rows.searchIndexes.findOne({ _id: tenant, backfillBelow: { $gt: 0 } }, { projection: { _id: 1 } }),
        indexJobs(rows).findOne({ ...waitingJobs, createdAt: 0, tenant }),
      ]);
      return backfilling !== null || imported !== null;
    },
  };
};
