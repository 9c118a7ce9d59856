/** Sends an edit with the ETag of the data that the page shows. */
import { notifyManager } from '@tanstack/react-query';
import { fetchEtag, problemOf } from '../../api/client.ts';
import { queryClient } from '../../api/reporting.ts';

const maxAttempts = 3;

/**
 * Gets the record's ETag, refetches the page's queries under `queryKey`, and calls `send` once they are rendered. The page
 * is then at least as new as the ETag. If the record changes after that, the API refuses the edit and this starts again.
 */
export const sendEdit = async <T>(
  record: string,
  queryKey: readonly unknown[],
  send: (ifMatch: string) => Promise<T>,
): Promise<T> => {
  for (let attempt = 1; ; attempt += 1) {
    const etag = await fetchEtag(record);
    await queryClient.refetchQueries(
      { queryKey, type: 'active', predicate: ({ state }) => state.data !== undefined },
      { throwOnError: true },
    );
    // A refetch that another one has replaced resolves before the data arrives.
    await queryClient.refetchQueries(
      {
        queryKey,
        type: 'active',
        fetchStatus: 'fetching',
        predicate: ({ state }) => state.data !== undefined,
      },
      { throwOnError: true, cancelRefetch: false },
    );
    await new Promise<void>((resolve) => notifyManager.schedule(resolve));
    try {
      return await send(etag);
    } catch (error) {
      if (problemOf(error)?.code !== 'revision.conflict' || attempt === maxAttempts) throw error;
    }
  }
};
