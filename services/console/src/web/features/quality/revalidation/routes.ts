import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';

export const revalidationRoutes = <Root extends AnyRoute>(root: Root) =>
  [
    createRoute({
      getParentRoute: (): Root => root,
      path: '/revalidations',
      component: lazyRouteComponent(() => import('./list.tsx'), 'RevalidationsPage'),
    }),
    createRoute({
      getParentRoute: (): Root => root,
      path: '/revalidations/$no',
      component: lazyRouteComponent(() => import('./page.tsx'), 'RevalidationPage'),
    }),
  ] as const;
