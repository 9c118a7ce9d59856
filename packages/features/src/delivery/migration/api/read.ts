import { registerId } from '@perennial/domain/customers/register/schema';
import { latestRuleCounts } from '@perennial/domain/delivery/migration/report/rule-counts';
import { outcomes, runStates } from '@perennial/domain/delivery/migration/run/rules';
import { storedPlanSchema } from '@perennial/feature-kit/http/schemas';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { runEntitlements } from '../../../contracts/entitlement/api/index.ts';
import { findRun, tag } from './find.ts';
import { migrationDetailSchema, migrationSchema } from './responses/run.ts';
import { runView } from './view.ts';

const query = z.strictObject({
  state: z.enum(runStates).optional(),
  site: registerId.optional(),
  customer: registerId.optional(),
  open: z
    .enum(['true', 'false'])
    .transform((text) => text === 'true')
    .optional()
    .describe(`false: those that ended as ${outcomes.join(', ')}`),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(400).optional(),
});

export const readRoutes: Routes = (app, { store, urls, migrations }) => {
  route(app, {
    method: 'get',
    path: '/v1/migrations',
    permission: 'migration.read',
    summary: 'List migrations, newest first',
    tag,
    query,
    response: page(migrationSchema),
    handle: async (c, { readQuery, respond }) => {
      const { limit, state, site, customer, open, cursor } = readQuery();
      const { items, nextCursor } = await store.migrations.list(c.var.scope, {
        limit,
        ...(state === undefined ? {} : { state }),
        ...(site === undefined ? {} : { site }),
        ...(customer === undefined ? {} : { customer }),
        ...(open === undefined ? {} : { open }),
        ...(cursor === undefined ? {} : { cursor }),
      });
      return respond({
        items: items.map((record) => runView(record, urls, c.var.scope)),
        ...(nextCursor ? { nextCursor } : {}),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/migrations/:no',
    record: 'migration/:no',
    permission: 'migration.read',
    summary: 'Get a migration',
    description:
      'Phases, tables, approvals, blockers, stalled copies, linked tickets, and how many values each rule corrected, flagged or rejected in the load or the last rehearsal.',
    tag,
    response: migrationDetailSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const record = await findRun(store, scope, c.req.param('no'));
      const [tickets, measured, heldUp = []] = await Promise.all([
        store.migrationIssues.list(scope, record.no),
        store.migrationReports.measured(record.tenant, record.no, 'table'),
        migrations?.holdUps(record),
      ]);
      const ruleCounts = latestRuleCounts(measured);
      const view = runView(record, urls, scope);
      const successor =
        record.abort || record.outcome ? await store.migrations.successorOf(record) : undefined;
      const changes = record.replaces
        ? await store.migrationReports.measured(record.tenant, record.no, 'replaced')
        : [];
      const last = changes.filter(({ replaced }) => replaced).sort((a, b) => b.at - a.at)[0];
      return respond({
        ...view,
        ...(successor && { replacedBy: successor.no, next: view.next.filter((name) => name !== 'reload') }),
        ...(last?.replaced && { replaced: { load: last.load, items: last.replaced } }),
        tickets,
        heldUp,
        entitlements: await runEntitlements(store, scope, record.no),
        ...(ruleCounts ? { ruleCounts } : {}),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/migrations/:no/plan',
    record: 'migration/:no',
    permission: 'migration.read',
    summary: 'Get a migration’s plan, parsed and as written',
    tag,
    response: storedPlanSchema,
    handle: async (c, { respond }) => {
      const { tenant, planHash, planVersion } = await findRun(store, c.var.scope, c.req.param('no'));
      const stored = await store.migrations.plan(tenant, planHash);
      if (!stored) throw new Error(`the plan ${planHash} is not there`);
      return respond({ ...stored, version: planVersion });
    },
  });
};
