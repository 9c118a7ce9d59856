import pLimit from 'p-limit';

/** Returns the results in the order of the items. After a failure, the queued items are dropped. */
export const inParallel = <T, R>(
  items: readonly T[],
  max: number,
  work: (item: T) => Promise<R>,
): Promise<R[]> => {
  const limit = pLimit(max);
  return Promise.all(items.map((item) => limit(work, item))).finally(limit.clearQueue);
};
