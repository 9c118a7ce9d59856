import { DomainError, notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findRun, requireOpen, tag } from './find.ts';
import { heldRowName, textOfRow } from './held-row.ts';
import { askWorker } from './job.ts';
import { fixResultSchema } from './responses/quarantine.ts';

const body = z.strictObject({
  row: heldRowName,
  values: z
    .record(z.string().min(1).max(200), z.string().max(1_000_000).nullable())
    .refine((values) => Object.keys(values).length > 0, rule('migration.valuesRequired')),
  reason: reasonText,
});

export const fixRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/migrations/:no/quarantine/fix',
    permission: 'migration.fix',
    summary: 'Correct a quarantined row and load it',
    description: 'Values are given by source column. No other row is changed.',
    tag,
    body,
    keyed: true,
    statuses: {
      200: '`fixed`, or `still-rejected` with the rules',
      409: 'The row was already fixed or waived',
    },
    response: fixResultSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const record = await findRun(deps.store, scope, c.req.param('no'));
      const key = idempotencyKey(c);
      const { row, values, reason } = await readBody();
      requireOpen(record);
      const { no, customer, planHash } = record;
      const asks = { no, planHash, row, values, by: scope.actor.id, why: reason };
      const { job, answer } = await askWorker(
        deps,
        scope,
        { kind: 'fix-held', asks },
        { no, customer, reason, key },
      );
      const name = textOfRow(row);
      if (answer.kind === 'unknown') throw notFound(msg('migration.rowNotFound', { no, row: name }));
      if (answer.kind === 'settled') throw refusedSettled(name);
      return respond({ id: job, row: name, ...answer });
    },
  });
};

const refusedSettled = (name: string): DomainError => {
  const message = msg('migration.rowResolved', { row: name });
  return new DomainError('migration.refused', message, {
    errors: [{ path: '/row', code: 'row.settled', ...message }],
  });
};
