import type { DataTag, QueryClient, QueryKey } from '@tanstack/react-query';

/**
 * Puts a change that was told into what has been read, without reading again. An answer that is on its way may be of the
 * moment before and gets the change, too: `change` has to leave alone what has it already.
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
  // A reading that fails brings nothing to change, and its page says why.
  const [{ status }] = await Promise.allSettled([query.promise]);
  if (status === 'fulfilled') apply();
};
