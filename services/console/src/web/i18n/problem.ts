/** Rewords what the services report: the names of sites in place of their ids. */
import type { Problem } from '@perennial/client/client';
import { withSiteNames } from '../api/directory.ts';
import { queries, queryClient } from '../api/reporting.ts';

const reword = (text: string): string =>
  withSiteNames(text, queryClient.getQueryData(queries.tickets.directory.queryKey()));

export const rewordProblem = ({ detail, errors, ...problem }: Problem): Problem => ({
  ...problem,
  detail: reword(detail),
  errors: errors?.map((fault) => ({ ...fault, message: reword(fault.message) })),
});
