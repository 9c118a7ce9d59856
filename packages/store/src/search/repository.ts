import type { StoreContext } from '../core/context.ts';
import { indexer } from './indexer.ts';
import { paced } from './paced.ts';
import { indexJobs, waitingJobs } from './pending.ts';
import type { SearchRepository } from './port.ts';
import { searchQuery } from './query.ts';
import { segmentRows } from './segments.ts';
import { readSynonyms } from './vocabulary.ts';

export const searchRepository = (store: StoreContext): SearchRepository => {
  const { rows } = store;
  const stored = segmentRows(rows);
  const index = indexer(store, stored);
  return {
    query: searchQuery(rows, stored),
    synonyms: (tenant) => readSynonyms(rows, tenant),
    index,
    indexIfDue: paced(rows, store.now, index),
    async isIndexing(tenant) {
      const [backfilling, imported] = await Promise.all([
        rows.searchIndexes.findOne({ _id: tenant, backfillBelow: { $gt: 0 } }, { projection: { _id: 1 } }),
        indexJobs(rows).findOne({ ...waitingJobs, createdAt: 0, tenant }),
      ]);
      return backfilling !== null || imported !== null;
    },
  };
};
