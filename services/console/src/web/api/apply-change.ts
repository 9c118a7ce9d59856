import type { DataTag, QueryClient, QueryKey } from '@tanstack/react-query';

/**
 * Applies a pushed change to cached data. A fetch in flight may predate the change and gets it too, so `change` must
 * be idempotent.
 */
export const applyChange = async <T, E>(
  client: QueryClient,
  queryKey: DataTag<QueryKey, T, E>,
  change: (before: T) => T,
): Promise<void> => {
  const query = client.getQueryCache().find<T>({ queryKey });
  const apply = (): void => {
    if (query?.state.data !== undefined) client.setQueryData(query.queryKey, change(query.state.data));
  };
  apply();
  if (query?.state.fetchStatus !== 'fetching') return;
  // A failed fetch has no data to change, and the page shows its error.
  const [{ status }] = await Promise.allSettled([query.promise]);
  if (status === 'fulfilled') apply();
};
