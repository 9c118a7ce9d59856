import type { QueryClient, QueryKey } from '@tanstack/react-query';

/**
 * After a change elsewhere. What is being read for the first time is read once more: the answer that is on its way may be of
 * the moment before, and nothing would tell of the change again.
 */
export const readAgain = async (client: QueryClient, queryKey: QueryKey): Promise<void> => {
  const isFirst = ({ state }: { state: { data: unknown; fetchStatus: string } }): boolean =>
    state.data === undefined && state.fetchStatus === 'fetching';
  const first = new Set(client.getQueryCache().findAll({ queryKey }).filter(isFirst));
  // Waits for those, too.
  await client.invalidateQueries({ queryKey });
  if (first.size > 0) await client.invalidateQueries({ queryKey, predicate: (query) => first.has(query) });
};
