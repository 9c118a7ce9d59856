import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';

export const surveyRoute = <Root extends AnyRoute>(root: Root) =>
  createRoute({
    getParentRoute: (): Root => root,
    path: '/surveys/$no',
    component: lazyRouteComponent(() => import('./page.tsx'), 'SurveyPage'),
  });
