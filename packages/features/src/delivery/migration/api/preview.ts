import { planId } from '@perennial/domain/delivery/migration/plan/table-schema';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { tag } from './find.ts';
import { askWorker } from './job.ts';
import { planBody, readPlanBody } from './plan-body.ts';
import { previewSchema } from './responses/quarantine.ts';

const body = planBody.extend({ table: planId.describe('The name of an entry of the plan') });

export const previewRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/migrations/preview',
    permission: 'migration.plan',
    summary: 'Show the first rows of a plan’s entry as they would arrive',
    description:
      'Maps up to 10,000 rows, and returns the first 5 that would be written and the first 5 with a fault. New ids are placeholders. Nothing is written, and the request is audited.',
    tag,
    body,
    statuses: { 200: 'The rows', 422: 'The plan is invalid', 503: 'No worker, or a database is unavailable' },
    response: previewSchema,
    handle: async (c, { respond }) => {
      const { given, body: json } = await readPlanBody(c, body, async () => []);
      const question = {
        kind: 'preview-rows',
        asks: { plan: given.plan, table: json?.table ?? '' },
      } as const;
      return respond((await askWorker(deps, c.var.scope, question, {})).answer);
    },
  });
};
