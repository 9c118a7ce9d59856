import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { textIn } from '../../../parts/search.ts';

export const customerRoutes = <Root extends AnyRoute>(root: Root) => {
  const getParentRoute = (): Root => root;
  return [
    createRoute({
      getParentRoute,
      path: '/customers',
      validateSearch: ({ grade }: Record<string, unknown>) => textIn({ grade }),
      component: lazyRouteComponent(() => import('./list-page.tsx'), 'CustomersPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/customers/$id',
      component: lazyRouteComponent(() => import('./page.tsx'), 'CustomerPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/sites/$id',
      component: lazyRouteComponent(() => import('./site-page.tsx'), 'SitePage'),
    }),
    createRoute({
      getParentRoute,
      path: '/customer-import',
      component: lazyRouteComponent(() => import('./import-page.tsx'), 'CustomerImportPage'),
    }),
  ] as const;
};
