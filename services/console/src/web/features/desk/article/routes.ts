import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { someOf, textIn } from '../../../parts/search.ts';
import { type View, views } from './views.ts';

type ListSearch = { view?: View } & { [K in 'q' | 'module' | 'role' | 'version' | 'language']?: string };

const listSearch = ({ view, q, module, role, version, language }: Record<string, unknown>): ListSearch => {
  const [chosen] = someOf(views, view);
  return { ...textIn({ q, module, role, version, language }), ...(chosen && { view: chosen }) };
};

export const articleRoutes = <Root extends AnyRoute>(root: Root) => {
  const getParentRoute = (): Root => root;
  return [
    createRoute({
      getParentRoute,
      path: '/knowledge',
      validateSearch: listSearch,
      component: lazyRouteComponent(() => import('./list-page.tsx'), 'KnowledgePage'),
    }),
    createRoute({
      getParentRoute,
      path: '/knowledge/new',
      validateSearch: ({ ticket, title }: Record<string, unknown>) => textIn({ ticket, title }),
      component: lazyRouteComponent(() => import('./editor/page.tsx'), 'NewArticlePage'),
    }),
    createRoute({
      getParentRoute,
      path: '/knowledge/$no',
      validateSearch: ({ tab }: Record<string, unknown>) => textIn({ tab }),
      component: lazyRouteComponent(() => import('./page.tsx'), 'ArticlePage'),
    }),
    createRoute({
      getParentRoute,
      path: '/knowledge/$no/edit',
      component: lazyRouteComponent(() => import('./editor/page.tsx'), 'EditArticlePage'),
    }),
  ] as const;
};
