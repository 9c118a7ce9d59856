import { sharedRead } from '../core/batch.ts';
import type { Collections } from '../core/collections.ts';
import type { Rows } from '../core/rows.ts';

type Info = Rows['storeInfo'] | null;

const readers = new WeakMap<Collections, (id: 'store') => Promise<Info>>();

/** Concurrent callers share one read. */
export const readStoreInfo = (rows: Collections): Promise<Info> => {
  const read = readers.get(rows) ?? sharedRead((_id: 'store') => rows.storeInfo.findOne({ _id }));
  readers.set(rows, read);
  return read('store');
};
