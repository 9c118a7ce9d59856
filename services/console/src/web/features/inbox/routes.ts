import { type AnyRoute, createRoute, lazyRouteComponent, redirect } from '@tanstack/react-router';
import { textIn } from '../../parts/search.ts';

export const inboxRoutes = <Root extends AnyRoute>(root: Root) => {
  const getParentRoute = (): Root => root;
  return [
    createRoute({
      getParentRoute,
      path: '/inbox',
      validateSearch: ({ view, owner }: Record<string, unknown>) => textIn({ view, owner }),
      component: lazyRouteComponent(() => import('./page.tsx'), 'InboxPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/work',
      validateSearch: ({ show }: Record<string, unknown>) => textIn({ show }),
      beforeLoad: ({ location }): void => {
        throw redirect({
          href: location.searchStr.includes('show=all') ? '/inbox?view=team' : '/inbox',
          replace: true,
        });
      },
    }),
  ] as const;
};
