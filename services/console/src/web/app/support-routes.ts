/** The routes of the chat, self-diagnosis and visits. */
import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { textIn } from '../parts/search.ts';

export const supportRoutes = <Root extends AnyRoute>(root: Root) => {
  const getParentRoute = (): Root => root;
  return [
    createRoute({
      getParentRoute,
      path: '/chat',
      component: lazyRouteComponent(() => import('../features/desk/chat/page.tsx'), 'ChatPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/diagnosis',
      validateSearch: ({ id }: Record<string, unknown>) => textIn({ id }),
      component: lazyRouteComponent(
        () => import('../features/prevention/diagnosis/page.tsx'),
        'DiagnosisPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/visits',
      validateSearch: ({ state, engineer }: Record<string, unknown>) => textIn({ state, engineer }),
      component: lazyRouteComponent(
        () => import('../features/billing/field-work/list-page.tsx'),
        'VisitsPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/visits/$id',
      component: lazyRouteComponent(() => import('../features/billing/field-work/page.tsx'), 'VisitPage'),
    }),
  ] as const;
};
