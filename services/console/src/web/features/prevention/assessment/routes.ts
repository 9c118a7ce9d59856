import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';

export const assessmentRoute = <Root extends AnyRoute>(root: Root) =>
  createRoute({
    getParentRoute: (): Root => root,
    path: '/assessments/$no',
    component: lazyRouteComponent(() => import('./page.tsx'), 'AssessmentPage'),
  });
