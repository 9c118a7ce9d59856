import { planFile } from '@perennial/domain/delivery/migration/plan/schema';
import { rule } from '@perennial/domain/input/rule';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { tag } from './find.ts';
import { askWorker } from './job.ts';
import { introspectionSchema } from './responses/plan.ts';

const { source, target } = planFile.shape;
const body = z
  .strictObject({ source: source.optional(), target: target.optional() })
  .refine((b) => (b.source === undefined) !== (b.target === undefined), rule('migration.sourceOrTarget'));

export const introspectRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/migrations/introspect',
    permission: 'migration.plan',
    summary: 'Read a database’s tables, columns and keys',
    description: 'A worker that has the database’s secret reads them.',
    tag,
    body,
    keyed: true,
    statuses: { 200: 'The schema', 503: 'No worker, or the database is unavailable' },
    response: introspectionSchema,
    handle: async (c, { readBody, respond }) => {
      const key = idempotencyKey(c);
      const asked = await readBody();
      const database = asked.source ?? asked.target;
      if (!database) throw new Error('the body was let through without a database');
      const question = {
        kind: 'introspect',
        asks: { database, ...(asked.target && { asTarget: true as const }) },
      } as const;
      return respond((await askWorker(deps, c.var.scope, question, { key })).answer);
    },
  });
};
