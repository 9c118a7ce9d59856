import { createMetrics, scrape } from '@perennial/service-kit/metrics';
import { traceRequests } from '@perennial/service-kit/trace-requests';
import { type Context, Hono } from 'hono';
import { matchedRoutes } from 'hono/route';

const proxyHeaders = ['Forwarded', 'X-Forwarded-For', 'X-Forwarded-Proto'];

/** The pattern that the console's own routes match first; the last match is always the page's catch-all. */
const firstRoute = (c: Context): string => matchedRoutes(c).find(({ path }) => path !== '/*')?.path ?? '/*';

/** Adds spans and `/metrics` to the console. */
export const observed = (app: Hono): Hono => {
  const metrics = createMetrics('console');
  return (
    new Hono()
      .use(traceRequests(firstRoute))
      .use(async (c, next) => {
        const end = metrics.requests.startTimer();
        await next();
        end({ method: c.req.method, route: firstRoute(c), status: `${c.res.status}` });
      })
      // The console's port is the public one, so a request through a reverse proxy gets no metrics.
      .get('/metrics', (c) =>
        proxyHeaders.some((name) => c.req.header(name)) ? c.notFound() : scrape(metrics),
      )
      .route('/', app)
  );
};
