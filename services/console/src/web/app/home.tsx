/** The first page: the vendor's people see the board, a customer's what concerns them. */
import { Navigate } from '@tanstack/react-router';
import { lazy, Suspense } from 'react';
import { useMe } from '../api/me.ts';
import { Loading } from '../parts/state.tsx';
import { menuFor } from './pages.ts';

const Board = lazy(async () => ({ default: (await import('../features/ticket/board/page.tsx')).BoardPage }));
const Portal = lazy(async () => ({ default: (await import('../features/portal/page.tsx')).PortalPage }));

export const HomePage = () => {
  const me = useMe();
  const { customer } = me;
  // Whoever has nothing to do with tickets begins with what there is for them.
  const [first] = menuFor(me);
  if (!me.can('ticket.read') && first) return <Navigate to={first.to} replace />;
  return <Suspense fallback={<Loading />}>{customer === undefined ? <Board /> : <Portal />}</Suspense>;
};
