import { currentTraceparent } from '@perennial/domain/platform/trace/context';
import { parseTraceparent, traceHeader } from '@perennial/domain/platform/trace/rules';
import type { Context, MiddlewareHandler } from 'hono';
import { routePath } from 'hono/route';
import { inSpan, isTracing } from './tracing.ts';

const probes = new Set(['/healthz', '/readyz', '/metrics']);

/** A span for each request. It has the route's pattern and never the URL, which may hold a name, a search or a secret. */
export const traceRequests =
  (routeOf = (c: Context): string => routePath(c, -1)): MiddlewareHandler =>
  (c, next) => {
    if (!isTracing() || probes.has(c.req.path)) return next();
    const [method, route] = [c.req.method, routeOf(c)];
    const attributes = { 'http.request.method': method, 'http.route': route };
    const parent = c.req.header(traceHeader);
    return inSpan(`${method} ${route}`, { kind: 'SERVER', parent, attributes }, async (span) => {
      await next();
      const { status } = c.res;
      span.set({ 'http.response.status_code': status });
      if (status >= 500) span.fail(c.error ?? `${status}`);
      c.header('X-Trace-Id', parseTraceparent(currentTraceparent())?.traceId);
    });
  };
