import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { textIn } from '../../../parts/search.ts';

export const trainingRoutes = <Root extends AnyRoute>(root: Root) => {
  const getParentRoute = (): Root => root;
  return [
    createRoute({
      getParentRoute,
      path: '/training',
      validateSearch: ({ tab, customer, date }: Record<string, unknown>) => textIn({ tab, customer, date }),
      component: lazyRouteComponent(() => import('./page.tsx'), 'TrainingPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/training/courses/$id',
      component: lazyRouteComponent(() => import('./course-page.tsx'), 'CoursePage'),
    }),
    createRoute({
      getParentRoute,
      path: '/training/sessions/$no',
      component: lazyRouteComponent(() => import('./session-page.tsx'), 'SessionPage'),
    }),
  ] as const;
};
