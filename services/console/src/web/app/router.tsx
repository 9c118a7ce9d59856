/** The console's routes. Pages are loaded lazily and keep their state in the URL. */

import { ApiError } from '@perennial/client/client';
import {
  createRootRouteWithContext,
  createRoute,
  createRouter,
  lazyRouteComponent,
} from '@tanstack/react-router';
import { meQuery } from '../api/me.ts';
import { queryClient } from '../api/reporting.ts';
import { reportsSearch } from '../features/contracts/report/search.ts';
import { customerRoutes } from '../features/customers/customer/routes.ts';
import { inboxRoutes } from '../features/customers/inbox/routes.ts';
import { upgradesSearch } from '../features/delivery/fleet/search.ts';
import { migrationsSearch } from '../features/delivery/migration/list-search.ts';
import { migrationSearch } from '../features/delivery/migration/search.ts';
import { articleRoutes } from '../features/desk/article/routes.ts';
import { boardSearch } from '../features/desk/ticket/board/search.ts';
import { ticketsSearch } from '../features/desk/ticket/list/search.ts';
import { adminSearch } from '../features/platform/admin/search.ts';
import { manualRoute } from '../features/platform/manual/routes.ts';
import { resultsSearch } from '../features/platform/search/search.ts';
import { assessmentRoute } from '../features/prevention/assessment/routes.ts';
import { biRoutes } from '../features/prevention/bi/routes.ts';
import { documentRoutes } from '../features/quality/document/routes.ts';
import { revalidationRoutes } from '../features/quality/revalidation/routes.ts';
import { surveyRoute } from '../features/quality/survey/routes.ts';
import { trainingRoutes } from '../features/quality/training/routes.ts';
import { startSearch } from '../parts/form/start.ts';
import { textIn } from '../parts/search.ts';
import { Failed, Loading } from '../parts/state.tsx';
import { TurnedAway } from './access-error.tsx';
import { adminRoutes } from './admin-routes.ts';
import { HomePage } from './home.tsx';
import { Shell } from './shell.tsx';
import { supportRoutes } from './support-routes.ts';
import { yearRoutes } from './year-routes.ts';

const root = createRootRouteWithContext<{ queryClient: typeof queryClient }>()({
  // Every page needs the current user.
  loader: ({ context }) => context.queryClient.ensureQueryData(meQuery),
  validateSearch: startSearch,
  component: Shell,
  errorComponent: TurnedAway,
});

const board = createRoute({
  getParentRoute: () => root,
  path: '/',
  validateSearch: boardSearch,
  component: HomePage,
});

const healthCheck = createRoute({
  getParentRoute: () => root,
  path: '/health-checks/$no',
  component: lazyRouteComponent(
    () => import('../features/prevention/health-check/page.tsx'),
    'HealthCheckPage',
  ),
});

const customization = createRoute({
  getParentRoute: () => root,
  path: '/customizations/$no',
  component: lazyRouteComponent(
    () => import('../features/delivery/customization/page.tsx'),
    'CustomizationPage',
  ),
});

const triage = createRoute({
  getParentRoute: () => root,
  path: '/triage',
  validateSearch: ({ tab, message }: Record<string, unknown>) => textIn({ tab, message }),
  component: lazyRouteComponent(() => import('../features/desk/inbound/page.tsx'), 'TriagePage'),
});

const checkSet = createRoute({
  getParentRoute: () => root,
  path: '/check-sets/$no',
  component: lazyRouteComponent(() => import('../features/prevention/check-set/page.tsx'), 'CheckSetPage'),
});

const prevention = createRoute({
  getParentRoute: () => root,
  path: '/prevention',
  validateSearch: ({ tab, site, id, view, period }: Record<string, unknown>) =>
    textIn({ tab, site, id, view, period }),
  component: lazyRouteComponent(() => import('../features/prevention/overview/page.tsx'), 'PreventionPage'),
});

const approval = createRoute({
  getParentRoute: () => root,
  path: '/approvals/$no',
  component: lazyRouteComponent(() => import('../features/platform/approval/page.tsx'), 'ApprovalPage'),
});

const migrations = createRoute({
  getParentRoute: () => root,
  path: '/migrations',
  validateSearch: migrationsSearch,
  component: lazyRouteComponent(
    () => import('../features/delivery/migration/list-page.tsx'),
    'MigrationsPage',
  ),
});

const migration = createRoute({
  getParentRoute: () => root,
  path: '/migrations/$no',
  validateSearch: migrationSearch,
  component: lazyRouteComponent(() => import('../features/delivery/migration/page.tsx'), 'MigrationPage'),
});

const upgrades = createRoute({
  getParentRoute: () => root,
  path: '/upgrades',
  validateSearch: upgradesSearch,
  component: lazyRouteComponent(() => import('../features/delivery/fleet/page.tsx'), 'UpgradesPage'),
});

const upgrade = createRoute({
  getParentRoute: () => root,
  path: '/upgrades/$no',
  component: lazyRouteComponent(() => import('../features/delivery/upgrade/page.tsx'), 'UpgradePage'),
});

const manualSteps = createRoute({
  getParentRoute: () => root,
  path: '/upgrades/$no/sites/$site',
  component: lazyRouteComponent(() => import('../features/delivery/upgrade/task-page.tsx'), 'TaskPage'),
});

const tickets = createRoute({
  getParentRoute: () => root,
  path: '/tickets',
  validateSearch: ticketsSearch,
  component: lazyRouteComponent(() => import('../features/desk/ticket/list/page.tsx'), 'TicketsPage'),
});

const newTicket = createRoute({
  getParentRoute: () => root,
  path: '/tickets/new',
  component: lazyRouteComponent(() => import('../features/desk/ticket/new/page.tsx'), 'NewTicketPage'),
});

const ticket = createRoute({
  getParentRoute: () => root,
  path: '/tickets/$no',
  component: lazyRouteComponent(() => import('../features/desk/ticket/detail/page.tsx'), 'TicketPage'),
});

const search = createRoute({
  getParentRoute: () => root,
  path: '/search',
  validateSearch: resultsSearch,
  component: lazyRouteComponent(() => import('../features/platform/search/page.tsx'), 'SearchPage'),
});

const majorIncidents = createRoute({
  getParentRoute: () => root,
  path: '/major-incidents',
  component: lazyRouteComponent(
    () => import('../features/desk/ticket/major-incident/list-page.tsx'),
    'MajorIncidentsPage',
  ),
});

const majorIncident = createRoute({
  getParentRoute: () => root,
  path: '/major-incidents/$no',
  component: lazyRouteComponent(
    () => import('../features/desk/ticket/major-incident/page.tsx'),
    'MajorIncidentPage',
  ),
});

const savedReplies = createRoute({
  getParentRoute: () => root,
  path: '/saved-replies',
  validateSearch: ({ tab }: Record<string, unknown>) => textIn({ tab }),
  component: lazyRouteComponent(() => import('../features/desk/automation/page.tsx'), 'AutomationPage'),
});

const onCall = createRoute({
  getParentRoute: () => root,
  path: '/on-call',
  component: lazyRouteComponent(() => import('../features/desk/on-call/page.tsx'), 'OnCallPage'),
});

const contracts = createRoute({
  getParentRoute: () => root,
  path: '/contracts',
  component: lazyRouteComponent(
    () => import('../features/contracts/contract/list-page.tsx'),
    'ContractsPage',
  ),
});

const contract = createRoute({
  getParentRoute: () => root,
  path: '/contracts/$id',
  component: lazyRouteComponent(() => import('../features/contracts/contract/page.tsx'), 'ContractPage'),
});

const reports = createRoute({
  getParentRoute: () => root,
  path: '/reports',
  validateSearch: reportsSearch,
  component: lazyRouteComponent(() => import('../features/contracts/report/page.tsx'), 'ReportsPage'),
});

const records = createRoute({
  getParentRoute: () => root,
  path: '/records',
  validateSearch: ({ type, state }: Record<string, unknown>) => textIn({ type, state }),
  component: lazyRouteComponent(() => import('../features/platform/record/list-page.tsx'), 'RecordsPage'),
});

const record = createRoute({
  getParentRoute: () => root,
  path: '/records/$type/$id',
  component: lazyRouteComponent(() => import('../features/platform/record/page.tsx'), 'RecordPage'),
});

const admin = createRoute({
  getParentRoute: () => root,
  path: '/admin',
  validateSearch: adminSearch,
  component: lazyRouteComponent(() => import('../features/platform/admin/page.tsx'), 'AdminPage'),
});

export const router = createRouter({
  routeTree: root.addChildren([
    board,
    tickets,
    newTicket,
    ticket,
    majorIncidents,
    majorIncident,
    savedReplies,
    onCall,
    search,
    triage,
    healthCheck,
    customization,
    checkSet,
    prevention,
    approval,
    migrations,
    migration,
    upgrades,
    upgrade,
    manualSteps,
    contracts,
    contract,
    reports,
    records,
    record,
    admin,
    ...inboxRoutes(root),
    ...customerRoutes(root),
    ...articleRoutes(root),
    ...documentRoutes(root),
    ...trainingRoutes(root),
    surveyRoute(root),
    manualRoute(root),
    ...adminRoutes(root),
    ...supportRoutes(root),
    ...biRoutes(root),
    assessmentRoute(root),
    ...revalidationRoutes(root),
    ...yearRoutes(root),
  ]),
  context: { queryClient },
  // Drops search parameters that a route does not declare.
  search: { strict: true },
  defaultPreload: 'intent',
  defaultPendingComponent: Loading,
  defaultErrorComponent: ({ error, reset }) => <Failed error={error} retry={reset} />,
  defaultNotFoundComponent: () => <Failed error={new ApiError(404, undefined)} />,
  scrollRestoration: true,
});

declare module '@tanstack/react-router' {
  interface Register {
    router: typeof router;
  }
}
