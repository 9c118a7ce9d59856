/** The tRPC client of the reporting service, and the query cache. */

import { ApiError } from '@perennial/client/client';
import type { AppRouter } from '@perennial/reporting/router/app-router';
import { QueryClient } from '@tanstack/react-query';
import {
  createTRPCClient,
  httpBatchLink,
  httpSubscriptionLink,
  splitLink,
  TRPCClientError,
} from '@trpc/client';
import type { inferRouterOutputs } from '@trpc/server';
import { createTRPCOptionsProxy } from '@trpc/tanstack-react-query';
import { languageHeader } from '../i18n/lang.ts';
import { toSignIn } from './sign-in.ts';

export type Answers = inferRouterOutputs<AppRouter>;

/** The HTTP status of an error from either client. */
export const statusOf = (error: unknown): number | undefined => {
  if (error instanceof ApiError) return error.status;
  if (!(error instanceof TRPCClientError)) return undefined;
  const status: unknown = error.data?.httpStatus;
  return typeof status === 'number' ? status : undefined;
};

/** Only network and gateway errors are retried. */
export const mayPass = (error: unknown): boolean => [0, 502, 503, 504, undefined].includes(statusOf(error));

// `navigator.onLine` says nothing about a service on the local network, so requests are never paused.
const networkMode = 'always';

export const queryClient = new QueryClient({
  defaultOptions: {
    mutations: { networkMode },
    queries: {
      networkMode,
      staleTime: 15_000,
      retry: (times, error) => times < 3 && mayPass(error),
      throwOnError: (error) => {
        if (statusOf(error) === 401) toSignIn();
        return false;
      },
    },
  },
});

export const reporting = createTRPCClient<AppRouter>({
  links: [
    splitLink({
      condition: ({ type }) => type === 'subscription',
      true: httpSubscriptionLink({ url: '/trpc' }),
      false: httpBatchLink({ url: '/trpc', maxURLLength: 4_000, headers: languageHeader }),
    }),
  ],
});

export const queries = createTRPCOptionsProxy<AppRouter>({ client: reporting, queryClient });
