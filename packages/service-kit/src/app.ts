/** What every service has: request ids, problem documents, body limits, health and metrics. */
import { randomUUID } from 'node:crypto';
import { OpenAPIHono } from '@hono/zod-openapi';
import { DomainError, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Context } from 'hono';
import { bodyLimit } from 'hono/body-limit';
import { routePath } from 'hono/route';
import type { AppEnv } from './app-env.ts';
import { localeOf, surfaceOf } from './language.ts';
import type { Logger } from './logger.ts';
import { declareRoute } from './may-declare.ts';
import { createGauges, createMetrics, type Metrics, scrape } from './metrics.ts';
import { known, problemResponse } from './problem.ts';
import { limitAddresses, limitRefused } from './rate-limit.ts';
import type { NoteRefusal } from './refusals.ts';
import { securityHeaders } from './security-headers.ts';
import { traceRequests } from './trace-requests.ts';

export type App = OpenAPIHono<AppEnv>;

/** Resolves if the dependency is reachable, and throws the cause otherwise. */
export type Check = () => Promise<void>;

export type AppOptions = {
  name: string;
  logger: Logger;
  now: () => number;
  /** All must pass for the service to be ready. `/readyz` reports them by name. */
  checks?: Record<string, Check>;
  /** Dependencies that the service can run without for a while. `/readyz` reports them, but stays ready. */
  softChecks?: Record<string, Check>;
  /** Bytes; paths ending with one of `largePaths` may take `largeBytes`. */
  bodyBytes?: number;
  largePaths?: string[];
  largeBytes?: number;
  /** The ends of the paths whose routes limit their body themselves, after authentication. */
  selfLimitedPaths?: string[];
  /** Called before each 403 to an authenticated caller. */
  onRefused?: NoteRefusal;
};

const validRequestId = /^[A-Za-z0-9._-]{1,100}$/;

const tooLarge = (bytes: number) => () => {
  throw new DomainError('request.tooLarge', msg('request.bodyTooLarge', { bytes }));
};

type CheckSets = { required: Record<string, Check>; soft: Record<string, Check> };
type CheckResult = { name: string; ok: boolean; required: boolean; error?: string };

const runChecks = (checks: Record<string, Check>, required: boolean): Promise<CheckResult>[] =>
  Object.entries(checks).map(async ([name, check]) => {
    try {
      await check();
      return { name, ok: true, required };
    } catch (e) {
      return { name, ok: false, required, error: e instanceof Error ? e.message : String(e) };
    }
  });

const isUp = (check: Check) => (): Promise<number> =>
  check().then(
    () => 1,
    () => 0,
  );

/** `/readyz`: 200 with `ok` or `degraded`, or 503 with `unavailable` if a required dependency is down. */
const addHealth = (app: App, metrics: Metrics, checks: CheckSets): void => {
  declareRoute(app, 'get', '/healthz', { public: 'whoever runs the process asks without a key' });
  declareRoute(app, 'get', '/readyz', { public: 'a load balancer has no key; names parts, never data' });
  declareRoute(app, 'get', '/metrics', {
    public: 'scraped without a key; holds counts by route, never data',
  });
  app.get('/healthz', (c) => c.json({ status: 'ok' }));
  app.get('/readyz', async (c) => {
    const results = await Promise.all([
      ...runChecks(checks.required, true),
      ...runChecks(checks.soft, false),
    ]);
    const failed = results.filter((r) => !r.ok);
    const status = failed.some((r) => r.required) ? 'unavailable' : failed.length > 0 ? 'degraded' : 'ok';
    return c.json({ status, checks: results }, status === 'unavailable' ? 503 : 200);
  });
  const reads = Object.entries({ ...checks.required, ...checks.soft }).map(([name, check]) => [
    name,
    isUp(check),
  ]);
  createGauges(
    metrics,
    { name: 'dependency_up', help: '1 if the check of /readyz passes, else 0', label: 'dependency' },
    Object.fromEntries(reads),
  );
  app.get('/metrics', () => scrape(metrics));
};

/** The caller's opaque ids for the log, once it is authenticated. */
const callerIds = (c: Context<AppEnv>): { tenant?: string; actor?: string } => {
  const scope: Scope | undefined = c.get('scope');
  return scope === undefined ? {} : { tenant: scope.tenant, actor: scope.actor.id };
};

/** Some URLs hold a secret, which must not reach the log. */
const loggedPath = (c: Context): string => {
  const pattern = routePath(c, -1);
  return pattern.includes(':token') ? pattern : c.req.path;
};

export const createApp = (options: AppOptions): { app: App; metrics: Metrics } => {
  const {
    name,
    logger,
    now,
    checks = {},
    softChecks = {},
    bodyBytes = 1_048_576,
    largePaths = [],
    largeBytes = bodyBytes,
    selfLimitedPaths = [],
    onRefused,
  } = options;
  const app = new OpenAPIHono<AppEnv>();
  const metrics = createMetrics(name);
  app.use(traceRequests());
  app.use(async (c, next) => {
    const given = c.req.header('X-Request-Id');
    const requestId = given && validRequestId.test(given) ? given : randomUUID();
    c.set('requestId', requestId);
    c.set('receivedAt', now());
    const begun = performance.now();
    await next();
    c.header('X-Request-Id', requestId);
    const took = (performance.now() - begun) / 1_000;
    metrics.requests.observe(
      { method: c.req.method, route: routePath(c, -1), status: `${c.res.status}` },
      took,
    );
    logger.debug(
      { requestId, ...callerIds(c), method: c.req.method, path: loggedPath(c), status: c.res.status, took },
      'request completed',
    );
  });
  app.use(securityHeaders());
  app.use(limitRefused());
  app.use('/auth/*', limitAddresses());
  const small = bodyLimit({ maxSize: bodyBytes, onError: tooLarge(bodyBytes) });
  const large = bodyLimit({ maxSize: largeBytes, onError: tooLarge(largeBytes) });
  app.use((c, next) => {
    if (selfLimitedPaths.some((path) => c.req.path.endsWith(path))) return next();
    return (largePaths.some((path) => c.req.path.endsWith(path)) ? large : small)(c, next);
  });
  addHealth(app, metrics, { required: checks, soft: softChecks });
  app.notFound((c) =>
    problemResponse(
      notFound(msg('request.noRoute', { method: c.req.method, path: c.req.path })),
      c.get('requestId'),
      localeOf(c),
    ),
  );
  app.onError(async (e, c) => {
    const requestId = c.get('requestId');
    const shown = known(e);
    if (!shown)
      logger.error({ requestId, ...callerIds(c), err: e }, 'request failed with an unexpected error');
    if (onRefused && shown?.code === 'auth.forbidden' && c.get('scope') !== undefined)
      await onRefused(c.get('scope'), {
        kind: 'denied',
        procedure: `${c.req.method}:${routePath(c, -1)}`,
      });
    const error = shown ?? new DomainError('internal', msg('request.internal', { requestId }));
    return problemResponse(error, requestId, localeOf(c), surfaceOf(c));
  });
  return { app, metrics };
};
