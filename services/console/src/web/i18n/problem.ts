/** Rewords what the services report: pages in place of commands, and names in place of ids. */
import type { Problem } from '@perennial/client/client';
import { forConsole } from '@perennial/messages/console-remedies';
import { withSiteNames } from '../api/directory.ts';
import { queries, queryClient } from '../api/reporting.ts';

const reword = (text: string): string =>
  withSiteNames(forConsole(text), queryClient.getQueryData(queries.tickets.directory.queryKey()));

export const rewordProblem = ({ detail, errors, ...problem }: Problem): Problem => ({
  ...problem,
  detail: reword(detail),
  errors: errors?.map((fault) => ({ ...fault, message: reword(fault.message) })),
});
