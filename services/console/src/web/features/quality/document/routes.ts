import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';

export const documentRoutes = <Root extends AnyRoute>(root: Root) => {
  const getParentRoute = (): Root => root;
  return [
    createRoute({
      getParentRoute,
      path: '/documents/new',
      component: lazyRouteComponent(() => import('./editor.tsx'), 'NewDocumentPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/documents/$no',
      validateSearch: ({ revision }: Record<string, unknown>): { revision?: number } =>
        typeof revision === 'number' ? { revision } : {},
      component: lazyRouteComponent(() => import('./page.tsx'), 'DocumentPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/documents/$no/edit',
      component: lazyRouteComponent(() => import('./editor.tsx'), 'EditDocumentPage'),
    }),
  ] as const;
};
