import { proveReport } from '@perennial/domain/delivery/migration/report/prove';
import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import { hasBegunLoad } from '@perennial/domain/delivery/migration/run/load/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { type Verdict, verdictOf } from '@perennial/domain/delivery/migration/verdict/rules';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { english, msg, type Text, toField } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import { findRun, tag } from './find.ts';
import { askWorker } from './job.ts';
import { proofSchema } from './responses/report.ts';

const body = z.strictObject({
  deep: z.boolean().optional().describe('Also compare every row of the source with the target'),
});

/** Why the databases say nothing any more, and what is left to do. */
const gone = async ({ store }: IntakeDeps, record: MigrationRecord): Promise<Text | undefined> => {
  const { no, outcome, abort } = record;
  for (
    let next = await store.migrations.successorOf(record);
    next;
    next = await store.migrations.successorOf(next)
  )
    if (abort?.keepsRows || hasBegunLoad(next)) return msg('reload.proveSuccessor', { no, by: next.no });
  const rest = msg('proof.trailOnly', { no });
  if (outcome === 'rolled-back') return msg('proof.rolledBack', { remedy: rest });
  return outcome === 'aborted' ? msg('proof.aborted', { remedy: rest }) : undefined;
};

const inServiceSince = ({ cutover, outcome }: MigrationRecord): { inService?: { ended: boolean } } =>
  cutover?.flippedAt === undefined || cutover.backOut ? {} : { inService: { ended: outcome !== undefined } };

const measure = async (
  deps: IntakeDeps,
  scope: Scope,
  record: MigrationRecord,
  key: string | undefined,
  deep: boolean | undefined,
) => {
  const { no, customer, planHash } = record;
  const question = {
    kind: 'prove',
    asks: { no, planHash, ...inServiceSince(record), ...(deep && { deep }) },
  } as const;
  const { job, answer } = await askWorker(deps, scope, question, { no, customer, key });
  return { id: job, ...answer };
};

type Result = Awaited<ReturnType<typeof measure>>['results'][number];

/**
 * What did not pass and was accepted by signature is as the report has it: it speaks against the data, not against the report.
 * But a run whose source and target were found to differ is never proven, whoever has accepted that.
 */
const judge = (results: readonly Result[], { risks, verification }: MigrationReport): Verdict =>
  verification.comparison?.some(({ verdict }) => verdict !== 'passed')
    ? 'failed'
    : verdictOf(
        results.map((one) =>
          risks.some((risk) => risk.finding === `${one.level}.${one.id}` && risk.table === one.table)
            ? { ...one, verdict: 'passed' }
            : one,
        ),
      );

/** What the report says and where it comes from: each number that is another one there, and whatever was changed since. */
const compare = async (
  { store }: IntakeDeps,
  scope: Scope,
  no: string,
  measured: Parameters<typeof proveReport>[2],
) => {
  const [stored, sources, trail] = await Promise.all([
    store.migrationReports.read(scope, no),
    store.migrationReports.sources(scope, no),
    store.migrationReports.trail(scope, no),
  ]);
  if (!stored || !sources) throw notFound(msg('migration.notFound', { no }));
  const { hash, sealedAt, report } = stored;
  const faults = [
    ...sources.faults,
    ...(sealedAt !== undefined && trail.recorded !== hash ? [english('proof.otherHash')] : []),
    ...(trail.brokenAt === undefined
      ? []
      : [english('proof.trailBroken', { at: trail.brokenAt, why: trail.why ?? '' })]),
  ];
  return { hash, report, differences: proveReport(report, sources, measured), faults };
};

export const proveRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/migrations/:no/prove',
    permission: 'migration.operate',
    summary: 'Verify a migration’s report',
    description:
      'Recomputes every figure from the ledger, both databases, the signatures and the audit trail. Nothing is changed.',
    tag,
    body,
    keyed: true,
    statuses: {
      200: 'Each check with its evidence, the figures that differ, and the verdict. `passed` means that everything was measured and matches, apart from `coverage.limits`. `why` names what can no longer be measured',
    },
    response: proofSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const record = await findRun(deps.store, scope, c.req.param('no'));
      const key = idempotencyKey(c);
      const { deep } = await readBody();
      const why = await gone(deps, record);
      const { measured, ...proof } = why
        ? { results: [], measured: [] }
        : await measure(deps, scope, record, key, deep);
      const { hash, report, differences, faults } = await compare(deps, scope, record.no, measured);
      const databases: Verdict = why === undefined ? judge(proof.results, report) : 'inconclusive';
      const verdict = differences.length + faults.length > 0 ? 'failed' : databases;
      const { no, planHash } = record;
      const told = { no, planHash, report: hash, verdict, differences, faults };
      return respond({ ...proof, ...told, ...(why && toField('why', why)) });
    },
  });
};
