import type { IntakeDeps, Routes } from '@perennial/features/api-deps';
import { agentMessageRoute } from '@perennial/features/delivery/agent/api/messages';
import { alertPath } from '@perennial/features/desk/alert/api';
import { inboundEmailPath } from '@perennial/features/desk/email/api';
import { wecomSignInRoutes } from '@perennial/features/desk/wecom/api/sign-in';
import { attachmentBytes } from '@perennial/features/platform/attachment/limit';
import { addSealMetrics } from '@perennial/features/platform/audit/api/seal-metrics';
import { fromTemporalUi, temporalUiOrigins } from '@perennial/features/platform/codec/api/cors';
import { summaryRoute } from '@perennial/features/platform/codec/api/summary';
import { signInRoutes } from '@perennial/features/platform/identity/api';
import { demoRoutes } from '@perennial/features/platform/identity/api/demo/routes';
import type { AuthRoutes } from '@perennial/features/platform/identity/api/routes/auth-routes';
import { noticingBadKeys } from '@perennial/features/platform/key/api/refused-key';
import { accountRoutes } from '@perennial/features/platform/people/api';
import { routes as featureRoutes } from '@perennial/features/registry/api';
import { type App, type Check, createApp } from '@perennial/service-kit/app';
import { authenticate } from '@perennial/service-kit/auth';
import { translateFindings } from '@perennial/service-kit/language';
import { admitAuditors } from '@perennial/service-kit/may-auditor';
import { requireDeclared } from '@perennial/service-kit/may-declare';
import { guard } from '@perennial/service-kit/may-guard';
import { limitAddresses, limitCallers, limitRefused } from '@perennial/service-kit/rate-limit';
import { refusalNotes } from '@perennial/service-kit/refusals';
import { provideVersions } from '@perennial/service-kit/versions';
import { withReferenceData } from '@perennial/store/platform/reference/unit';
import { optionalReasons } from './optional-reasons.ts';
import { demoPageRoute, pageRoutes } from './pages/routes.ts';
import { widgetRoutes } from './pages/widget.ts';
import { addOutboxMetrics } from './relay/metrics.ts';

const authRoutes: AuthRoutes[] = [
  ...signInRoutes,
  ...accountRoutes,
  wecomSignInRoutes,
  summaryRoute,
  pageRoutes,
];

const routes: Routes[] = [widgetRoutes, ...featureRoutes];

export type IntakeOptions = IntakeDeps & {
  /** Dependencies that `/readyz` reports, but that are not needed to open tickets. */
  softChecks?: Record<string, Check>;
  /** The data folder of a local stack that may have the demo. */
  demoDir?: string | undefined;
};

/** A plan that spells out 2,000 tables has megabytes. */
const planPaths = ['/v1/migrations', '/v1/migrations/check', '/edit-plan', '/reload'];

/** The busy routes, which read reference data from the cache. None of them waits for somebody else to change it. */
const cachingPaths = ['tickets', 'inbox', 'search', 'customers', 'me'];

export const createIntake = ({ softChecks = {}, demoDir, ...deps }: IntakeOptions): App => {
  const { store, logger, now, urls } = deps;
  const onRefused = refusalNotes({ record: store.securityEvents.record, now, logger });
  const { app, metrics } = createApp({
    name: 'intake',
    logger,
    now,
    checks: { store: () => store.ping() },
    softChecks,
    largePaths: [
      '/v1/attachments',
      '/artefacts',
      '/v1/migration-uploads',
      '/junit',
      '/import',
      '/codec/decode',
      '/codec/encode',
      alertPath,
      ...planPaths,
    ],
    largeBytes: attachmentBytes,
    selfLimitedPaths: [inboundEmailPath, '/link-form', '/widget-pictures'],
    onRefused,
  });
  provideVersions(app, (scope, record) => store.audit.etag(scope, record));
  addOutboxMetrics(metrics, store.starts, now);
  addSealMetrics(metrics, store.seals);
  // Must run before authentication: CORS preflight requests carry no credentials.
  app.use('/codec/*', fromTemporalUi(urls));
  for (const feature of [
    'migrations',
    'upgrades',
    'releases',
    'registers',
    'ticket-sheets',
    'calendars',
    'people',
    'channels',
    'products',
    'requirements',
    'intended-uses',
    'security-reviews',
    'sites/:id/test',
    'sites/:id/survey',
  ])
    app.use(`/v1/${feature}/*`, translateFindings);
  // An upgrade's change repeats why it was rolled back. Its attachments must pass untouched.
  app.use('/v1/changes/*', (c, next) =>
    /^\/v1\/changes\/[^/]+$/.test(c.req.path) ? translateFindings(c, next) : next(),
  );
  const { identity } = deps;
  const findKey = noticingBadKeys(store.keys.find, onRefused, now);
  const knownFrom = (origins: readonly string[]) =>
    authenticate({
      findKey,
      findSession: store.identity.sessions.find,
      origins,
      now,
    });
  const limited = limitCallers();
  for (const path of cachingPaths) app.use(`/v1/${path}/*`, (_, next) => withReferenceData(next));
  app.use('/v1/*', knownFrom(identity?.origins ?? []), limited);
  // Only Temporal UI's origin may decode payloads with a cookie, and it may use the cookie for nothing else.
  app.use('/codec/*', knownFrom(temporalUiOrigins(deps.urls)), limited);
  const judged = guard(app, admitAuditors({ grants: store.auditGrants, now }));
  for (const path of ['/v1/*', '/codec/*']) app.use(path, judged);
  app.use('/v1/*', optionalReasons(store));
  app.use('/auth/*', limitAddresses());
  app.use('/agents/*', limitRefused());
  agentMessageRoute(app, { ...deps, noteRefusal: onRefused });
  const demo = demoDir === undefined ? [] : [demoRoutes(demoDir), demoPageRoute];
  if (identity)
    for (const add of [...authRoutes, ...demo]) add(app, { ...deps, identity, noteRefusal: onRefused });
  for (const add of routes) add(app, deps);
  requireDeclared(app);
  return app;
};
