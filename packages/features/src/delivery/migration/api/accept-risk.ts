import { acceptedRiskSummary } from '@perennial/compose/summary/migration';
import { riskRecord } from '@perennial/domain/delivery/migration/run/risk';
import type { Blocker, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { statementOf } from '@perennial/messages/billing/statement';
import { fromField } from '@perennial/messages/plain';
import { findingIn } from '@perennial/messages/stored/finding';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { envelopeOf } from './command.ts';
import { findRun, requireOpen, ruleError, tag } from './find.ts';
import { giveMigration } from './give.ts';
import { keyed } from './keyed.ts';
import { migrationSchema } from './responses/run.ts';
import { signedFor, type ToSign } from './signed.ts';
import { runView } from './view.ts';

const text = z.string().trim().min(1).max(200);
const body = z.strictObject({
  table: text.optional(),
  finding: text.describe('As named in the migration’s `blockers`'),
  approval: text
    .optional()
    .describe('An approval for exactly this finding. Default: the one that this route requested'),
});

/** @throws DomainError where there is nothing of the kind to accept. */
const toSign = ({ no, planHash }: MigrationRecord, blocker: Blocker | undefined): ToSign => {
  if (!blocker?.waivable || blocker.finding === undefined) throw ruleError('finding.none');
  const { finding, table, reason: evidence } = blocker;
  const what = table ?? finding;
  return {
    what: 'risk',
    record: riskRecord({ no, planHash, table, finding, evidence }),
    title: `${no}: accept ${what}`,
    summaryAt: (site) => acceptedRiskSummary({ no, site }, blocker, fromField('reason', blocker)),
    statement: statementOf((t, locale) =>
      t('migration.risk', { no, what, evidence: findingIn(locale, fromField('reason', blocker)) }),
    ),
  };
};

export const acceptRiskRoute: Routes = (app, deps) => {
  const { store, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/migrations/:no/accept-risk',
    permission: 'migration.accept-risk',
    summary: 'Accept a finding as a risk',
    description:
      'The first request opens the approval that the plan’s `approvals.waive` names. Repeat the request once it is signed.',
    tag,
    body,
    keyed: true,
    statuses: {
      200: 'The migration',
      409: '`approval.needed`, with the approval in `missing`; or the finding does not exist, or the plan allows no waivers',
    },
    response: migrationSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      const record = await findRun(store, scope, c.req.param('no'));
      const key = idempotencyKey(c);
      const { table, finding, approval: given } = await readBody();
      requireOpen(record);
      const isIt = (one: { finding?: string; table?: string }) =>
        one.finding === finding && one.table === table;
      // Repeated after it took effect, the request names the same approval as the first time.
      const blocker = record.blockers.find(isIt);
      const approval =
        given ??
        (blocker ? undefined : record.risks.findLast(isIt)?.signedBy) ??
        (await signedFor(deps, scope, record, toSign(record, blocker), receivedAt));
      const accepted = { finding, approval, ...(table === undefined ? {} : { table }) };
      const after = await keyed(store, scope, record, { name: 'accept-risk', key, body: accepted }, (id) => {
        const head = { id, actor: scope.actor, receivedAt, requestId: scope.requestId };
        return giveMigration(deps, scope, record, envelopeOf('accept-risk', head, accepted));
      });
      return respond(runView(after, urls, scope));
    },
  });
};
