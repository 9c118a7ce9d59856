/** The routes of contract forms, changes, releases, regulations and plan editors. */
import { type AnyRootRoute, createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { textIn } from '../parts/search.ts';

const contractForm = lazyRouteComponent(
  () => import('../features/contracts/contract/edit/page.tsx'),
  'ContractEditPage',
);
const ofRenewal = ({ renewal, from }: Record<string, unknown>) => textIn({ renewal, from });
const releaseForm = lazyRouteComponent(
  () => import('../features/delivery/release/edit-page.tsx'),
  'ReleaseEditPage',
);

export const adminRoutes = <Root extends AnyRootRoute>(root: Root) => {
  const getParentRoute = () => root;
  return [
    createRoute({
      getParentRoute,
      path: '/service-plans',
      component: lazyRouteComponent(
        () => import('../features/contracts/contract/plans/page.tsx'),
        'ServicePlansPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/contracts/new',
      validateSearch: ofRenewal,
      component: contractForm,
    }),
    createRoute({
      getParentRoute,
      path: '/contracts/$id/amend',
      validateSearch: ofRenewal,
      component: contractForm,
    }),
    createRoute({
      getParentRoute,
      path: '/changes',
      validateSearch: ({ tab, state }: Record<string, unknown>) => textIn({ tab, state }),
      component: lazyRouteComponent(() => import('../features/delivery/change/list-page.tsx'), 'ChangesPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/changes/new',
      component: lazyRouteComponent(
        () => import('../features/delivery/change/new-page.tsx'),
        'NewChangePage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/changes/$no',
      component: lazyRouteComponent(() => import('../features/delivery/change/page.tsx'), 'ChangePage'),
    }),
    createRoute({
      getParentRoute,
      path: '/regulations/$id',
      component: lazyRouteComponent(
        () => import('../features/quality/regulation/page.tsx'),
        'RegulationPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/releases',
      component: lazyRouteComponent(
        () => import('../features/delivery/release/list-page.tsx'),
        'ReleasesPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/requirements',
      validateSearch: ({ product }: Record<string, unknown>) => textIn({ product }),
      component: lazyRouteComponent(
        () => import('../features/quality/requirement/page.tsx'),
        'RequirementsPage',
      ),
    }),
    createRoute({ getParentRoute, path: '/releases/new', component: releaseForm }),
    createRoute({ getParentRoute, path: '/releases/$id/edit', component: releaseForm }),
    createRoute({
      getParentRoute,
      path: '/releases/$id',
      component: lazyRouteComponent(() => import('../features/delivery/release/page.tsx'), 'ReleasePage'),
    }),
    createRoute({
      getParentRoute,
      path: '/migrations/new',
      component: lazyRouteComponent(() => import('../features/delivery/launch/page.tsx'), 'NewMigrationPage'),
    }),
    createRoute({
      getParentRoute,
      path: '/upgrades/new',
      component: lazyRouteComponent(() => import('../features/delivery/launch/page.tsx'), 'NewUpgradePage'),
    }),
    createRoute({
      getParentRoute,
      path: '/upgrades/setup',
      component: lazyRouteComponent(
        () => import('../features/customers/upgrade-setup/page.tsx'),
        'UpgradeSetupPage',
      ),
    }),
    createRoute({
      getParentRoute,
      path: '/sites/$id/connect',
      component: lazyRouteComponent(() => import('../features/delivery/connect/page.tsx'), 'ConnectPage'),
    }),
  ] as const;
};
