import { planSummary } from '@perennial/domain/delivery/migration/describe/summary';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { tag } from './find.ts';
import { inspectPlan, judgeOf } from './inspect.ts';
import { planBody, readPlanBody } from './plan-body.ts';
import { migrationCheckSchema } from './responses/plan.ts';

export const checkRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/migrations/check',
    permission: 'migration.plan',
    summary: 'Check a migration plan against both databases',
    description: 'JSON, or YAML as the body. Nothing is stored or written.',
    tag,
    body: planBody,
    keyed: true,
    statuses: {
      200: 'The plan’s hash, the findings, a summary and both schemas',
      422: 'The plan is invalid',
    },
    response: migrationCheckSchema,
    handle: async (c, { respond }) => {
      const key = idempotencyKey(c);
      const { given } = await readPlanBody(c, planBody, judgeOf(deps, c.var.scope));
      const { findings, source, target, copied } = await inspectPlan(deps, c.var.scope, given, key);
      const summary = planSummary(given.plan, source, target, findings, copied);
      return respond({ planHash: given.hash, findings, summary, source, target });
    },
  });
};
