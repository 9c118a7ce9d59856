import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { textIn } from '../../../parts/search.ts';

export const biRoutes = <Root extends AnyRoute>(root: Root) => {
  const getParentRoute = (): Root => root;
  return [
    createRoute({
      getParentRoute,
      path: '/dashboards',
      validateSearch: ({ tab, id, site, period, filters }: Record<string, unknown>) =>
        textIn({ tab, id, site, period, filters }),
      component: lazyRouteComponent(() => import('./page.tsx'), 'DashboardsPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/dashboards/reports/$no',
      component: lazyRouteComponent(() => import('./reports.tsx'), 'DashboardReportPage'),
    }),
  ] as const;
};
