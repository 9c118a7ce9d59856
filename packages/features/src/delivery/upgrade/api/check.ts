import { forecastWaves } from '@perennial/domain/delivery/upgrade/waves/forecast';
import { divide } from '@perennial/domain/delivery/upgrade/waves/rules';
import { planBody } from '@perennial/feature-kit/http/plan-body';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { componentsSince } from '../../release/api/index.ts';
import { tag } from './find.ts';
import { inspectPlan, readPlanBody } from './inspect.ts';
import { upgradeCheckSchema } from './responses.ts';

export const checkRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/upgrades/check',
    permission: 'upgrade.plan',
    summary: 'Check an upgrade plan against the master data',
    description: 'JSON, or YAML as the body. Nothing is stored.',
    tag,
    body: planBody,
    statuses: {
      200: 'The plan’s hash, the findings, the forecast waves, and the component changes since the previous release',
      422: 'The plan is invalid',
    },
    response: upgradeCheckSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { given } = await readPlanBody(c, planBody, deps, scope);
      const { findings, facts, sites } = await inspectPlan(deps, scope, given, { author: scope.actor.id });
      const waves = forecastWaves(given.plan, divide(sites, given.plan.waves).waves, facts);
      const release = await deps.store.releases.get(scope, given.plan.release);
      const components = release && (await componentsSince(deps.store, scope, release));
      return respond({
        planHash: given.hash,
        findings,
        waves,
        ...(components ? { components } : {}),
      });
    },
  });
};
