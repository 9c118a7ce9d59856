import { forecastWaves } from '@perennial/domain/upgrade/waves/forecast';
import { divide } from '@perennial/domain/upgrade/waves/rules';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../deps.ts';
import { planBody } from '../../http/plan-body.ts';
import { toResponse } from '../../http/to-response.ts';
import { componentsSince } from '../release/sbom.ts';
import { tag } from './find.ts';
import { inspectPlan, othersIn, readPlanBody } from './inspect.ts';
import { upgradeCheckSchema } from './responses.ts';

export const checkRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/upgrades/check',
    permission: 'upgrade.plan',
    summary: 'Hold a plan (JSON, or YAML as the body) against the registers; nothing is stored',
    tag,
    body: planBody,
    statuses: {
      200: 'The plan’s hash, all findings, which sites would be upgraded in which wave and how soon, and what differs between the components of the release and of the one before',
      422: 'It is no plan',
    },
    response: upgradeCheckSchema,
    handle: async (c) => {
      const { scope } = c.var;
      const { given } = await readPlanBody(c, planBody, othersIn(deps, scope));
      const { findings, facts, sites } = await inspectPlan(deps, scope, given, { author: scope.actor.id });
      const waves = forecastWaves(given.plan, divide(sites, given.plan.waves).waves, facts);
      const release = await deps.store.releases.get(scope, given.plan.release);
      const components = release && (await componentsSince(deps.store, scope, release));
      return c.json(
        toResponse(upgradeCheckSchema, {
          ...{ planHash: given.hash, findings },
          waves,
          ...(components ? { components } : {}),
        }),
      );
    },
  });
};
