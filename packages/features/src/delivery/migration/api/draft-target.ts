import { identifier } from '@perennial/domain/delivery/migration/plan/expression-schema';
import { maxPlanTables } from '@perennial/domain/delivery/migration/plan/rules';
import { planFile } from '@perennial/domain/delivery/migration/plan/schema';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { tag } from './find.ts';
import { askWorker } from './job.ts';
import { draftedTargetSchema } from './responses/plan.ts';

const { source, target } = planFile.shape;
const body = z.strictObject({
  source,
  target,
  tables: z.array(identifier).min(1).max(maxPlanTables),
  sequences: z.array(identifier).max(maxPlanTables).default([]),
});

export const draftTargetRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/migrations/draft-target',
    permission: 'migration.plan',
    summary: 'Draft the DDL that creates source tables in the target',
    description: 'Neither database is changed.',
    tag,
    body,
    keyed: true,
    statuses: {
      200: 'The DDL, and the schema it would create',
      503: 'No worker, or a database is unavailable',
    },
    response: draftedTargetSchema,
    handle: async (c, { readBody, respond }) => {
      const key = idempotencyKey(c);
      const question = { kind: 'draft-target', asks: await readBody() } as const;
      return respond((await askWorker(deps, c.var.scope, question, { key })).answer);
    },
  });
};
