/** Rewords what the services report: the names of sites in place of their ids. */
import type { Problem } from '@perennial/client/client';
import { directoryQuery, withSiteNames } from '../api/directory.ts';
import { queryClient } from '../api/reporting.ts';

export const rewordProblem = async ({ detail, errors, ...problem }: Problem): Promise<Problem> => {
  // The names may still be loading. Without them, as while their service is down, the error is shown with its ids.
  const state = queryClient.getQueryState(directoryQuery.queryKey);
  if (state?.fetchStatus === 'fetching' && state.fetchFailureCount === 0)
    await queryClient.prefetchQuery({ ...directoryQuery, staleTime: 0 });
  const directory = queryClient.getQueryData(directoryQuery.queryKey);
  return {
    ...problem,
    detail: withSiteNames(detail, directory),
    errors: errors?.map((fault) => ({ ...fault, message: withSiteNames(fault.message, directory) })),
  };
};
