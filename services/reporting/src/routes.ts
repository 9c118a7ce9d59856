import { trpcServer } from '@hono/trpc-server';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { reportFormats } from '@perennial/feature-kit/report/report-file';
import { quarterlyReport } from '@perennial/features/contracts/report/quarterly/file';
import { reports } from '@perennial/features/registry/report';
import { defineReport } from '@perennial/features/report';
import type { Store } from '@perennial/features/store';
import type { Printer } from '@perennial/report-layout/page/printer';
import { localeOf, surfaceOf } from '@perennial/service-kit/language';
import { declareRoute, requireDeclared } from '@perennial/service-kit/may-declare';
import { type Admission, guard } from '@perennial/service-kit/may-guard';
import { Hono } from 'hono';
import { migrationMapping } from './exports/migration-mapping.ts';
import { migrationReport } from './exports/migration-report.ts';
import { dataFormats, quarterlyData } from './exports/quarterly-data.ts';
import { reconciliationFile, reconciliationFormats } from './exports/reconciliation.ts';
import { slaXlsx } from './exports/sla-xlsx.ts';
import { liveRoute } from './live/route.ts';
import { appRouter } from './router/app-router.ts';
import type { ReportingContext } from './router/trpc.ts';

export type RoutesDeps = {
  store: Store;
  /** A page of HTML as PDF. */
  print: Printer['print'];
  now: () => number;
  /** Fires when the process is about to stop: live streams end, so that the server can. */
  stopping: AbortSignal;
  onOutage: (error: DomainError) => void;
  /** An error nobody planned for; the caller is told nothing of it. */
  onError: (error: Error, requestId: string) => void;
  /** Has a say in every call after the policy. */
  admit: Admission;
};

type Env = { Variables: { scope: Scope } };

const platformReports = [
  ...defineReport('sla', ['xlsx'], (_, deps) => slaXlsx(deps)),
  ...defineReport('migration', reportFormats, migrationReport),
  ...defineReport('migration', ['xlsx'], (_, { store }) => migrationMapping(store)),
  ...defineReport('reconciliation', reconciliationFormats, reconciliationFile),
  ...defineReport('quarterly', reportFormats, quarterlyReport, 'fee.export'),
  ...defineReport('quarterly', dataFormats, quarterlyData, 'fee.export'),
];

/** Everything reporting serves to somebody whose scope is known: `/trpc/*`, `/v1/live` and `/exports/*`. */
export const reportingRoutes = ({ store, print, now, stopping, onOutage, onError, admit }: RoutesDeps) => {
  const routes = new Hono<Env>();
  routes.use(guard(routes, admit));
  declareRoute(routes, 'get', '/v1/live', 'ticket.read');
  routes.get('/v1/live', liveRoute({ store, now, stopping, onOutage }));
  for (const { path, permission, handler } of [...platformReports, ...reports]) {
    declareRoute(routes, 'get', path, permission);
    routes.get(path, handler({ store, print, now }));
  }
  // Each procedure declares its own: see `router/trpc.ts`.
  routes.use('/trpc/*', (c, next) =>
    trpcServer({
      router: appRouter,
      endpoint: '/trpc',
      responseMeta: () => ({
        headers: new Headers({ 'Content-Language': localeOf(c), 'Vary': 'Accept-Language' }),
      }),
      createContext: (): ReportingContext => ({
        scope: c.var.scope,
        locale: localeOf(c),
        surface: surfaceOf(c),
        store,
        now,
        stopping,
        onOutage,
        admit,
      }),
      onError: ({ error }) => {
        const known = error.cause instanceof DomainError;
        if (!known && error.code === 'INTERNAL_SERVER_ERROR')
          onError(error.cause ?? error, c.var.scope.requestId);
      },
    })(c, next),
  );
  requireDeclared(routes);
  return routes;
};
