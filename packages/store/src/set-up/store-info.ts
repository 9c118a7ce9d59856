import { sharedRead } from '../core/batch.ts';
import type { Collections, Rows } from '../core/collections.ts';

type Info = Rows['storeInfo'] | null;

const readers = new WeakMap<Collections, (id: 'store') => Promise<Info>>();

/** Concurrent callers share one read. */
export const readStoreInfo = (rows: Collections): Promise<Info> =>
  readers.getOrInsertComputed(rows, () => sharedRead((_id) => rows.storeInfo.findOne({ _id })))('store');
