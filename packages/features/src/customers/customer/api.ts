import { registerId } from '@perennial/domain/customers/register/id';
import { vendorOf } from '@perennial/domain/scope/rules';
import { localeOf } from '@perennial/service-kit/language';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { entrySchema } from '../../platform/lookup/model.ts';
import { peopleRoutes } from './api/people.ts';
import { measureHealth } from './queries/health.ts';
import { healthCache } from './queries/health-cache.ts';
import { withLateWork } from './queries/late.ts';
import { overviewOf } from './queries/overview.ts';
import { grades } from './rules.ts';

const grade = z.enum(grades);
const signal = z.object({ grade, value: z.number().optional(), count: z.number().optional() });

const healthSchema = model('CustomerHealth', {
  id: z.string(),
  name: z.string(),
  grade,
  isLost: z.boolean().optional().describe('Staff have recorded that the customer will not renew'),
  signals: z.object({
    sla: signal.describe('Percent met, of `count` targets'),
    availability: signal.describe('Percent at the worst production site; absent unless all were measured'),
    obligations: signal.describe('Overdue obligations'),
    late: signal.describe(
      'Open work of any kind that is overdue now: tickets, customizations, obligations and more',
    ),
    satisfaction: signal
      .extend({ satisfiedPct: z.number().optional().describe('Percent of the scores that are 4 or 5') })
      .describe('Mean of `count` scores from 1 to 5, which customers gave on tickets and in surveys'),
    renewal: signal.describe('Days until the contract ends'),
  }),
});

const term = { id: z.string(), from: z.string(), to: z.string() };

const overviewSchema = model('CustomerOverview', {
  id: z.string(),
  name: z.string(),
  health: healthSchema.optional(),
  asOf: instant,
  contracts: z.array(
    z.object({
      ...term,
      title: z.string(),
      isInForce: z.boolean(),
      years: z.array(z.object({ ...term, done: z.number(), open: z.number(), overdue: z.number() })),
    }),
  ),
  sites: z.array(
    z.object({
      id: z.string(),
      name: z.string(),
      staging: z.boolean().optional(),
      installedVersion: z.string().optional(),
      installed: z.array(z.object({ product: z.string(), version: z.string() })).optional(),
    }),
  ),
  contacts: z.array(
    z.object({
      name: z.string(),
      email: z.string().optional(),
      phone: z.string().optional(),
      roles: z.array(z.string()).optional(),
    }),
  ),
  timeline: z.array(entrySchema),
});

export const routes: Routes = (app, deps) => {
  const { store, now, logger } = deps;
  peopleRoutes(app, deps);
  const shared = { method: 'get', permission: 'customer.read', tag: 'Customers' } as const;
  const healthOf = healthCache(store, now, (err) =>
    logger.warn({ err }, 'failed to refresh the health of customers'),
  );
  route(app, {
    ...shared,
    path: '/v1/customers',
    summary: 'List the customers with their health, worst first',
    description: 'With more than 20 customers, the figures may be up to 15 minutes old.',
    query: z.object({
      q: z.string().trim().max(400).default('').describe('A part of the name or id'),
      grade: grade.optional(),
      limit: z.coerce.number().int().min(1).max(10_000).default(50),
    }),
    response: list(healthSchema).extend({ total: z.number(), asOf: instant }),
    handle: async (c, { readQuery, respond }) => {
      const query = readQuery();
      const { scope } = c.var;
      const { asOf, items: measured } = await healthOf(scope);
      const items = await withLateWork({ store, scope, locale: localeOf(c), now: now() }, measured);
      const text = query.q.toLowerCase();
      const found = items.filter(
        (one) =>
          one.grade === (query.grade ?? one.grade) && `${one.name} ${one.id}`.toLowerCase().includes(text),
      );
      return respond({ asOf, total: found.length, items: found.slice(0, query.limit) });
    },
  });
  route(app, {
    ...shared,
    path: '/v1/customers/:id',
    record: 'customers/:id',
    summary: 'Get a customer’s health, contracts, sites, contacts and timeline',
    query: z.object({ site: registerId.optional().describe('Limits the timeline') }),
    response: overviewSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const [customer, asOf] = [c.req.param('id'), now()];
      const reading = { store, scope, locale: localeOf(c), now: asOf };
      const [overview, [health]] = await Promise.all([
        overviewOf(reading, customer, readQuery().site),
        // Not from the list's cache, so that the page agrees with a report that is made beside it.
        measureHealth(store, { ...vendorOf(scope), customer }, asOf).then((own) =>
          withLateWork(reading, own, customer),
        ),
      ]);
      return respond({ ...overview, asOf, health });
    },
  });
};
