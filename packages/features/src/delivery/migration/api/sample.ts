import { identifier } from '@perennial/domain/delivery/migration/plan/expression-schema';
import { planFile } from '@perennial/domain/delivery/migration/plan/schema';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { tag } from './find.ts';
import { askWorker } from './job.ts';

export const sampleRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/migrations/sample',
    permission: 'migration.plan',
    summary: 'Read the first rows of a source table',
    description: 'At most 5 rows, with values shortened to 200 characters. The request is audited.',
    tag,
    body: z.strictObject({ source: planFile.shape.source, table: identifier }),
    statuses: { 200: 'The columns and rows', 503: 'No worker, or the database is unavailable' },
    response: z.object({ columns: z.array(z.string()), rows: z.array(z.array(z.string().nullable())) }),
    handle: async (c, { readBody, respond }) => {
      const question = { kind: 'sample-rows', asks: await readBody() } as const;
      return respond((await askWorker(deps, c.var.scope, question, {})).answer);
    },
  });
};
