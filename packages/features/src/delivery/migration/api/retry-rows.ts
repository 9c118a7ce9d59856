import { reasonText } from '@perennial/domain/platform/reason/schema';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { findRun, requireOpen, tag } from './find.ts';
import { heldRowNames, textOfRow } from './held-row.ts';
import { askWorker } from './job.ts';
import { retriedRowsSchema } from './responses/quarantine.ts';

const body = heldRowNames.extend({ reason: reasonText });

export const retryRowsRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/migrations/:no/quarantine/retry',
    permission: 'migration.fix',
    summary: 'Retry quarantined rows unchanged',
    description: 'Use it after fixing the cause elsewhere. No other row is changed.',
    tag,
    body,
    keyed: true,
    statuses: {
      200: 'The result for each row: `fixed`, `still-rejected` with the rules, already `settled`, or `unknown`',
    },
    response: retriedRowsSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const record = await findRun(deps.store, scope, c.req.param('no'));
      const key = idempotencyKey(c);
      const { rows, reason } = await readBody();
      requireOpen(record);
      const { no, customer, planHash } = record;
      const asks = { no, planHash, rows, by: scope.actor.id, why: reason };
      const question = { kind: 'retry-held', asks } as const;
      const { job, answer } = await askWorker(deps, scope, question, { no, customer, reason, key });
      return respond({ id: job, items: answer.rows.map((row) => ({ id: textOfRow(row), ...row })) });
    },
  });
};
