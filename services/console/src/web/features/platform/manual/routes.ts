import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { textIn } from '../../../parts/search.ts';

export const manualRoute = <Root extends AnyRoute>(root: Root) =>
  createRoute({
    getParentRoute: (): Root => root,
    path: '/manual/$',
    validateSearch: (search: Record<string, unknown>) => textIn({ q: search.q, in: search.in }),
    component: lazyRouteComponent(() => import('./page.tsx'), 'ManualPage'),
  });
