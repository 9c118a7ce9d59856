/** A migration on real databases, by the people it takes. What intake does is done here by its own means. */
import { randomUUID } from 'node:crypto';
import type { JobKind, JobQuestion, Jobs } from '@perennial/domain/delivery/migration/job/rules';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { proveReport } from '@perennial/domain/delivery/migration/report/prove';
import type {
  MigrationCommandBodies,
  MigrationCommandName,
} from '@perennial/domain/delivery/migration/run/commands/rules';
import { riskRecord } from '@perennial/domain/delivery/migration/run/risk';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { type Verdict, verdictOf } from '@perennial/domain/delivery/migration/verdict/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Actor, Scope } from '@perennial/domain/scope/rules';
import { coded } from '@perennial/messages/message';
import { commandRun } from '@perennial/temporal/command-run';
import { migrationWorkflowId } from '@perennial/temporal/ids';
import { runMigrationJob } from '@perennial/temporal/run-migration-job';
import { startMigration } from '@perennial/temporal/start-migration';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { freshName } from '@perennial/testkit/stack/fresh';
import { approvalNamed, type OpenApproval, openApproval } from '../approval.ts';
import type { FlowWorld } from '../flow-world.ts';
import { waitFor } from '../wait-for.ts';

const lead: Actor = { id: 'lei', kind: 'person', role: 'lead', name: 'Lei' };

const signByBoth = async ({ sign }: OpenApproval): Promise<void> => {
  await sign({ by: 'qiu', role: 'qa' });
  await sign({ by: 'owen', role: 'customer-owner' });
};

export const openWholeRun = async (
  { store, temporal: { client }, queues }: Pick<FlowWorld, 'store' | 'temporal' | 'queues'>,
  plan: Plan,
) => {
  const tenant = freshName('north');
  const scope: Scope = { tenant, actor: lead, requestId: 'test' };
  const no = await store.migrations.nextNumber(tenant);
  const workflowId = migrationWorkflowId(tenant, no);
  const opened = aMigration({ tenant, no, plan, workflowId });
  await store.migrations.open(scope, opened);
  await startMigration(client, { record: opened.record, taskQueue: queues.flow });

  const record = async (): Promise<MigrationRecord> => {
    const found = await store.migrations.get(scope, no);
    if (!found) throw new Error(`${no} is not in the store`);
    return found;
  };
  const say = async <N extends MigrationCommandName>(name: N, body: MigrationCommandBodies[N]) => {
    const command = { id: randomUUID(), name, actor: lead, receivedAt: Date.now(), requestId: 'test', body };
    const over = () => new DomainError('migration.refused', coded({ message: `${no} is over` }));
    await commandRun(client, workflowId, command, over, 20_000);
  };

  /** A question to a worker, as intake asks it. */
  const ask = async <K extends JobKind>(
    question: Extract<JobQuestion, { kind: K }>,
  ): Promise<Jobs[K]['answers']> => {
    const kind: K = question.kind;
    const id = randomUUID();
    await store.migrationJobs.put(scope, { id, question, no });
    await runMigrationJob(client, { tenant, id, kind }, { taskQueue: queues.flow, timeoutMs: 60_000 });
    const answer = await store.migrationJobs.answerOf(scope, kind, id);
    if (answer === undefined || 'problem' in answer) throw new Error(JSON.stringify(answer));
    return answer.ok;
  };
  const of = { no, planHash: opened.plan.hash };

  /** Ends with what stands in its way, unless that is what is waited for. */
  const until = (what: string, holds: (now: MigrationRecord) => boolean): Promise<void> =>
    waitFor(`${no}: ${what}`, async () => {
      const now = await record();
      if (holds(now)) return true;
      if (now.blockers.length > 0) throw new Error(`${no} is held up: ${JSON.stringify(now.blockers)}`);
      return false;
    });

  return {
    no,
    record,
    say,
    ask,
    of,
    until,
    /** QA and the customer's owner sign; a reconciliation is the owner's alone. */
    sign: async (gate: MigrationRecord['approvals'][number]['gate']): Promise<void> => {
      await until(`an approval at ${gate}`, ({ approvals }) =>
        approvals.some((one) => one.gate === gate && one.state === 'pending'),
      );
      const asked = (await record()).approvals.findLast((one) => one.gate === gate);
      const approval = await approvalNamed({ plain: client, store }, scope, asked?.no ?? '');
      await (gate === 'reconciliation'
        ? approval.sign({ by: 'owen', role: 'customer-owner' })
        : signByBoth(approval));
      await until(`${asked?.no} to be heard of`, ({ approvals }) =>
        approvals.some((one) => one.no === asked?.no && one.state !== 'pending'),
      );
    },
    /** The same two sign for a finding that holds the run up, and the lead hands that in. */
    accept: async (table: string, finding: string): Promise<void> => {
      const blocker = async () =>
        (await record()).blockers.find((one) => one.table === table && one.finding === finding);
      const evidence = (await blocker())?.reason;
      if (evidence === undefined) throw new Error(`${no} is not held up by ${finding} of ${table}`);
      const approval = await openApproval(
        { client, plain: client, store, flow: queues.flow },
        { tenant, policy: { id: 'change' }, record: riskRecord({ ...of, table, finding, evidence }) },
      );
      await signByBoth(approval);
      await say('accept-risk', { table, finding, approval: approval.no });
      await waitFor(`${no}: ${finding} to be accepted`, async () => (await blocker()) === undefined);
    },
    /** Every number of the report again: what the databases say now, and where it differs from what was reported. */
    prove: async (): Promise<{ verdict: Verdict; differences: unknown[]; faults: string[] }> => {
      await waitFor(`the report of ${no}`, async () => {
        const stored = await store.migrationReports.read(scope, no);
        return stored?.sealedAt !== undefined;
      });
      const { results, measured } = await ask({ kind: 'prove', asks: { ...of, inService: { ended: true } } });
      const stored = await store.migrationReports.read(scope, no);
      const sources = await store.migrationReports.sources(scope, no);
      if (!stored || !sources) throw new Error(`${no} has no report`);
      return {
        verdict: verdictOf(results),
        differences: proveReport(stored.report, sources, measured),
        faults: sources.faults,
      };
    },
  };
};
export type WholeRun = Awaited<ReturnType<typeof openWholeRun>>;
