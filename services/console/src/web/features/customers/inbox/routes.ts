import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { textIn } from '../../../parts/search.ts';

export const inboxRoutes = <Root extends AnyRoute>(root: Root) => {
  const getParentRoute = (): Root => root;
  return [
    createRoute({
      getParentRoute,
      path: '/inbox',
      validateSearch: ({ view, owner }: Record<string, unknown>) => textIn({ view, owner }),
      component: lazyRouteComponent(() => import('./page.tsx'), 'InboxPage'),
    }),
  ] as const;
};
