import { waivedRowsSummary } from '@perennial/compose/summary/migration';
import type { HeldRowName } from '@perennial/domain/delivery/migration/job/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { waiverRecord } from '@perennial/domain/delivery/migration/run/waiver';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { statementOf } from '@perennial/messages/billing/statement';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { findRun, requireOpen, tag } from './find.ts';
import { heldRowNames, textOfRow } from './held-row.ts';
import { askWorker } from './job.ts';
import { waivedRowsSchema } from './responses/quarantine.ts';
import { signedFor, type ToSign } from './signed.ts';

const body = heldRowNames.extend({ reason: reasonText });

/** `items: 5, lots: 2` */
const countsOf = (rows: readonly HeldRowName[]): string =>
  [...Map.groupBy(rows, ({ table }) => table)].map(([table, some]) => `${table}: ${some.length}`).join(', ');

const toSign = ({ no, planHash }: MigrationRecord, rows: HeldRowName[], reason: string): ToSign => ({
  what: 'rows',
  record: waiverRecord({ no, planHash, rows, reason }),
  title: `${no}: exclude ${rows.length} rows (${countsOf(rows)})`,
  summaryAt: (site) => waivedRowsSummary({ no, site }, rows, reason),
  statement: statementOf((t) =>
    t('migration.rows', { no, count: rows.length, tables: countsOf(rows), reason }),
  ),
});

export const waiveRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/migrations/:no/quarantine/waive',
    permission: 'migration.waive',
    summary: 'Exclude quarantined rows permanently',
    description:
      'The first request opens the approval that the plan’s `approvals.waive` names. Repeat the request once it is signed. The rows stay on record and count as quarantined.',
    tag,
    body,
    keyed: true,
    statuses: {
      200: 'The result for each row: `waived`, already `settled`, or `unknown`',
      409: '`approval.needed`, with the approval in `missing`; or the plan allows no waivers',
    },
    response: waivedRowsSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      const record = await findRun(deps.store, scope, c.req.param('no'));
      const key = idempotencyKey(c);
      const { rows, reason } = await readBody();
      requireOpen(record);
      const approval = await signedFor(deps, scope, record, toSign(record, rows, reason), receivedAt);
      const { no, customer, planHash } = record;
      const asks = { no, planHash, rows, by: scope.actor.id, why: reason, approval };
      const { job, answer } = await askWorker(
        deps,
        scope,
        { kind: 'waive-held', asks },
        { no, customer, reason, key },
      );
      return respond({ id: job, items: answer.rows.map((row) => ({ id: textOfRow(row), ...row })) });
    },
  });
};
