import { upgradeStates } from '@perennial/domain/delivery/upgrade/run/rules';
import { rule } from '@perennial/domain/input/rule';
import { storedPlanSchema } from '@perennial/feature-kit/http/schemas';
import { jsonObject, page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { everyItem } from '@perennial/store/every-item';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { runEntitlements } from '../../../contracts/entitlement/api/index.ts';
import { readUpgrade } from '../queries/own-part.ts';
import { findShownUpgrade, findUpgrade, tag } from './find.ts';
import { upgradeDetailSchema, upgradeSchema } from './responses.ts';
import { upgradeView } from './view.ts';

const query = z.strictObject({
  state: z.enum(upgradeStates).optional(),
  open: z
    .enum(['true', 'false'])
    .transform((text) => text === 'true')
    .optional(),
  release: z
    .string()
    .regex(/^[^@\s]+@[^@\s]+$/, rule('release.idFormat'))
    .transform((text) => {
      const [product = '', version = ''] = text.split('@');
      return { product, version };
    })
    .optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(400).optional(),
});

export const readRoutes: Routes = (app, { store, urls }) => {
  route(app, {
    method: 'get',
    path: '/v1/upgrades',
    permission: 'upgrade.read',
    summary: 'List upgrades, newest first',
    description: 'Of one that has other customers too, a customer gets its own part.',
    tag,
    query,
    response: page(upgradeSchema),
    handle: async (c, { readQuery, respond }) => {
      const { limit, state, open, release, cursor } = readQuery();
      const { items, nextCursor } = await store.upgrades.list(c.var.scope, {
        limit,
        withShared: true,
        ...(state === undefined ? {} : { state }),
        ...(open === undefined ? {} : { open }),
        ...(release === undefined ? {} : { release }),
        ...(cursor === undefined ? {} : { cursor }),
      });
      const { scope } = c.var;
      const shown = await Promise.all(
        items.map((one) => (scope.customer ? readUpgrade(store, scope, one.no) : one)),
      );
      return respond({
        items: shown.flatMap((record) => (record ? upgradeView(record, urls) : [])),
        ...(nextCursor ? { nextCursor } : {}),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no',
    record: 'upgrade/:no',
    permission: 'upgrade.read',
    summary: 'Get an upgrade',
    description: 'Phases, waves, approvals, blockers, and the warnings that its plan was signed with.',
    tag,
    response: upgradeDetailSchema,
    handle: async (c, { respond }) => {
      const record = await findShownUpgrade(store, c.var.scope, c.req.param('no'));
      if (record.isPart) return respond(upgradeView(record, urls));
      const found = await store.upgrades.warnings(record);
      const warnings = found.find(({ planHash }) => planHash === record.planHash);
      const moved = await everyItem((next) =>
        store.siteUpgrades.list(c.var.scope, record.no, { ...next, isPostponed: true }),
      );
      const postponed = moved.flatMap(({ site, siteName, wave, state, postponedTo: startsAt }) =>
        startsAt === undefined || (record.outcome && state === 'planned')
          ? []
          : { site, siteName, wave, startsAt },
      );
      return respond({
        ...upgradeView(record, urls),
        ...(postponed.length > 0 && { postponed }),
        entitlements: await runEntitlements(store, c.var.scope, record.no),
        ...(warnings ? { warnings } : {}),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/upgrades/:no/plan',
    record: 'upgrade/:no',
    permission: 'upgrade.read',
    summary: 'Get an upgrade’s plan, parsed and as written',
    tag,
    response: storedPlanSchema.extend({
      requirements: z.array(jsonObject).optional().describe('Also covered by the hash. Only for staff.'),
    }),
    handle: async (c, { respond }) => {
      const { tenant, planHash, planVersion } = await findUpgrade(store, c.var.scope, c.req.param('no'));
      const stored = await store.upgrades.plan(tenant, planHash);
      if (!stored) throw new Error(`the plan ${planHash} is not there`);
      const { requirements, ...plan } = stored.plan;
      const isStaff = c.var.scope.customer === undefined;
      return respond({ ...stored, plan, ...(isStaff && { requirements }), version: planVersion });
    },
  });
};
