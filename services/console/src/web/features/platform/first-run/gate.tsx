/** Until the vendor has its first ticket, an administrator's home page is the checklist instead of an empty board. */
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode } from 'react';
import { useMe } from '../../../api/me.ts';
import { Loading } from '../../../parts/state.tsx';
import { hasTicket } from './queries.ts';

const FirstRun = lazy(async () => ({ default: (await import('./checklist.tsx')).FirstRun }));

export const FirstRunGate = ({ children }: { children: ReactNode }) => {
  // Only the first answer counts: a ticket that arrives later must not close a form that is being filled in.
  const { data, isLoading } = useQuery({
    queryKey: ['first-run', 'home'],
    queryFn: hasTicket,
    staleTime: 'static',
    gcTime: 0,
    enabled: useMe().can('person.manage'),
  });
  if (isLoading) return <Loading />;
  return data === false ? <FirstRun /> : children;
};
