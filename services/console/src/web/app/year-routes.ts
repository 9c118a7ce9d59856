/** The routes of contract years, annual reviews, statements and problems. */
import { type AnyRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { textIn } from '../parts/search.ts';

export const yearRoutes = <Root extends AnyRoute>(root: Root) => {
  const getParentRoute = (): Root => root;
  return [
    createRoute({
      getParentRoute,
      path: '/contract-years',
      validateSearch: ({ state, customer, contract, owner }: Record<string, unknown>) =>
        textIn({ state, customer, contract, owner }),
      component: lazyRouteComponent(
        () => import('../features/customers/contract-year/portfolio.tsx'),
        'PortfolioPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/contract-years/$id',
      validateSearch: ({ service, month }: Record<string, unknown>) => textIn({ service, month }),
      component: lazyRouteComponent(() => import('../features/customers/contract-year/page.tsx'), 'YearPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/statements/$id',
      validateSearch: ({ period, currency }: Record<string, unknown>) => textIn({ period, currency }),
      component: lazyRouteComponent(() => import('../features/billing/statement/page.tsx'), 'StatementPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/ledgers/$id',
      component: lazyRouteComponent(
        () => import('../features/billing/statement/ledger-page.tsx'),
        'LedgerPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/receivables',
      component: lazyRouteComponent(
        () => import('../features/billing/statement/receivables-page.tsx'),
        'ReceivablesPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/annual-reviews/$id',
      validateSearch: ({ tab }: Record<string, unknown>) => textIn({ tab }),
      component: lazyRouteComponent(
        () => import('../features/customers/annual-review/page.tsx'),
        'AnnualReviewPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/problems',
      validateSearch: ({ state }: Record<string, unknown>) => textIn({ state }),
      component: lazyRouteComponent(
        () => import('../features/prevention/problem/list-page.tsx'),
        'ProblemsPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/problems/$no',
      component: lazyRouteComponent(() => import('../features/prevention/problem/page.tsx'), 'ProblemPage'),
    }),
  ] as const;
};
