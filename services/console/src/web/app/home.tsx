/** The home page: the board for the vendor's staff, the portal for customers. Not lazy, or they would wait for the shared chunk. */
import { Navigate } from '@tanstack/react-router';
import { Suspense } from 'react';
import { useMe } from '../api/me.ts';
import { PortalPage } from '../features/customers/portal/page.tsx';
import { BoardPage } from '../features/desk/ticket/board/page.tsx';
import { FirstRunGate } from '../features/platform/first-run/gate.tsx';
import { Loading } from '../parts/state.tsx';
import { menuFor } from './pages.ts';

export const HomePage = () => {
  const me = useMe();
  const { customer } = me;
  if (!me.can('ticket.read') && me.can('receivable.read')) return <Navigate to="/receivables" replace />;
  // Other users who cannot read tickets start on their first menu entry.
  const [first] = menuFor(me);
  if (!me.can('ticket.read') && first) return <Navigate to={first.to} replace />;
  return (
    <Suspense fallback={<Loading />}>
      {customer === undefined ? (
        <FirstRunGate>
          <BoardPage />
        </FirstRunGate>
      ) : (
        <PortalPage />
      )}
    </Suspense>
  );
};
