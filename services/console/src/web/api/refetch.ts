import type { QueryClient, QueryKey } from '@tanstack/react-query';

/**
 * Refetches after a change elsewhere. A query on its first fetch is fetched once more, because invalidation does not
 * restart it and its response may predate the change.
 */
export const readAgain = async (client: QueryClient, queryKey: QueryKey): Promise<void> => {
  const isFirst = ({ state }: { state: { data: unknown; fetchStatus: string } }): boolean =>
    state.data === undefined && state.fetchStatus === 'fetching';
  const first = new Set(client.getQueryCache().findAll({ queryKey }).filter(isFirst));
  // This also waits for the first fetches.
  await client.invalidateQueries({ queryKey });
  if (first.size > 0) await client.invalidateQueries({ queryKey, predicate: (query) => first.has(query) });
};
