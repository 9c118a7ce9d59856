import { accountsOf } from '@perennial/domain/delivery/migration/accounts/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { ReadEvent } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { findRun, tag } from './find.ts';
import { migrationReportSchema } from './responses/report.ts';
import { runView } from './view.ts';

const timelineOf = async (store: Store, scope: Scope, stream: string): Promise<ReadEvent[]> => {
  const events: ReadEvent[] = [];
  for (let cursor: string | undefined; ;) {
    const page = { limit: 500, ...(cursor === undefined ? {} : { cursor }) };
    const { items, nextCursor } = await store.audit.stream(scope, stream, page);
    events.push(...items);
    if (nextCursor === undefined) return events;
    cursor = nextCursor;
  }
};

const approvalsOf = async (store: Store, scope: Scope, { approvals }: MigrationRecord) => {
  const found = await Promise.all(approvals.map(({ no }) => store.approvals.get(scope, no)));
  return found.flatMap((one) => (one ? [one] : []));
};

export const reportRoute: Routes = (app, { store, urls, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/migrations/:no/report',
    permission: 'migration.read',
    summary: 'Get a migration’s report',
    description:
      'Plan, row counts, verdicts, approvals, timeline and audit trail status. `document` is the content of the printed report, which reporting serves at GET /exports/migration.pdf?run={no}.',
    tag,
    response: migrationReportSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const record = await findRun(store, scope, c.req.param('no'));
      const stream = `migration/${record.no}`;
      const [plan, approvals, timeline, trail, document, sealed] = await Promise.all([
        store.migrations.plan(record.tenant, record.planHash),
        approvalsOf(store, scope, record),
        timelineOf(store, scope, stream),
        store.audit.verify(record.tenant, stream),
        store.migrationReports.read(scope, record.no),
        store.migrationReports.trail(scope, record.no),
      ]);
      return respond({
        asOf: now(),
        run: runView(record, urls, scope),
        plan: plan && { hash: plan.hash, version: record.planVersion, plan: plan.plan, text: plan.text },
        accounts: accountsOf(record.tables),
        approvals,
        timeline,
        trail,
        document: {
          hash: document?.hash,
          sealedAt: document?.sealedAt,
          report: document?.report,
          trail: sealed,
        },
      });
    },
  });
};
