/** For the portal's home page: the remote sessions that wait for the customer's consent. */
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense } from 'react';
import { Failed } from '../../../parts/state.tsx';
import { sessionsQuery } from './queries.ts';

// A request is rare, and its buttons need all the code of forms.
const SessionRequest = lazy(async () => ({ default: (await import('./request.tsx')).SessionRequest }));

/** One card for each. */
export const useFieldRequests = (): ReactNode[] => {
  const { data, error } = useQuery(sessionsQuery({ state: 'requested' }));
  return [
    ...(error ? [<Failed key="error" error={error} />] : []),
    ...(data?.items ?? []).map((session) => (
      <Suspense key={session.id}>
        <SessionRequest session={session} />
      </Suspense>
    )),
  ];
};
