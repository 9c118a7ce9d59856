/** Workers for migrations with scripted activities, on queues of their own at the shared server. */
import { randomUUID } from 'node:crypto';
import { initialState } from '@perennial/definitions/delivery/migration/apply';
import { type MigrationInput, migrationWorkflow } from '@perennial/definitions/delivery/migration/contract';
import type { WorkflowState } from '@perennial/definitions/delivery/migration/state';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type {
  MigrationCommandBodies,
  MigrationCommandName,
} from '@perennial/domain/delivery/migration/run/commands/rules';
import { openRun } from '@perennial/domain/delivery/migration/run/open';
import { runTermsOf } from '@perennial/domain/delivery/migration/run/terms/of-plan';
import { aBarePlan } from '@perennial/domain/delivery/migration/testing/a-bare-plan';
import { inParts } from '@perennial/domain/platform/flow/parts/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import { migrationWorkflowId } from '@perennial/temporal/ids';
import { freshName } from '@perennial/testkit/stack/fresh';
import type { Client } from '@temporalio/client';
import { officeHours } from '../office-hours.ts';
import { type Server, scriptedWorkers } from '../scripted-workers.ts';
import { waitFor } from '../wait-for.ts';
import { type ScriptedMigration, scriptedMigration } from './scripted.ts';

export const aPlan = (over: Partial<Plan> = {}): Plan =>
  aBarePlan({
    rehearsals: { count: 0 },
    approvals: { load: 'change', goNoGo: 'two-of-three', rollbackLate: 'change' },
    cutover: { checklist: [{ id: 'backup', title: 'Backup' }], freezeMs: 60_000, countdownMs: 10 },
    ...over,
  });

const lead: Actor = { id: 'lei', kind: 'person', role: 'lead', name: 'Lei' };

export type MigrationWorld = Awaited<ReturnType<typeof startMigrationWorld>>;

export const startMigrationWorld = async (server: Server) => {
  const script: ScriptedMigration = scriptedMigration();
  const workers = await scriptedWorkers(server, 'migration', script.activities);
  const { client, taskQueue } = workers;

  /** `carried`: what an earlier run of the chain hands over. */
  const open = async (
    plan: Plan = aPlan(),
    by: Client = client,
    carried?: (begun: WorkflowState) => WorkflowState,
  ) => {
    const tenant = freshName('north');
    const no = freshName('M');
    const workflowId = migrationWorkflowId(tenant, no);
    const { record } = openRun(
      {
        tenant,
        no,
        plan,
        workflowId,
        customer: 'acme',
        planHash: 'a'.repeat(64),
        author: { id: 'author', name: 'Author' },
        requestId: 'test',
        terms: runTermsOf(plan, officeHours),
      },
      Date.now(),
    );
    const input: MigrationInput = { record };
    if (carried) input.carried = carried(initialState(input, { id: workflowId, runId: '' }));
    await by.workflow.start(migrationWorkflow, { workflowId, taskQueue, args: inParts(input) });
    const handle = client.workflow.getHandle(workflowId);
    const say = <N extends MigrationCommandName>(command: N, body: MigrationCommandBodies[N], actor = lead) =>
      handle.executeUpdate(command, {
        args: [{ id: randomUUID(), name: command, actor, receivedAt: Date.now(), requestId: 'test', body }],
      });
    const record_ = () => script.record(no);
    const until = (what: string, holds: () => boolean): Promise<void> =>
      waitFor(`${no}: ${what}`, async () => script.has(no) && holds());
    const sign = async (gate: string, signature = 'qiu'): Promise<void> => {
      await until(`approval at ${gate}`, () =>
        record_().approvals.some((a) => a.gate === gate && a.state === 'pending'),
      );
      const approval =
        record_()
          .approvals.filter((a) => a.gate === gate)
          .at(-1)?.no ?? '';
      const of = client.workflow.getHandle(`approval/${tenant}/${approval}`);
      await waitFor(`${approval} to run`, () =>
        of.describe().then(
          () => true,
          () => false,
        ),
      );
      await of.executeUpdate('sign', { args: [{ signature, requestId: 'test' }] });
    };
    const phase = (name_: string): Promise<void> => until(`phase ${name_}`, () => record_().phase === name_);
    return {
      no,
      tenant,
      workflowId,
      handle,
      say,
      until,
      phase,
      sign,
      record: record_,
      blocked: () => until('to be blocked', () => record_().state === 'blocked'),
      asked: () => script.asked(no),
      kinds: () => script.kinds(no),
      /** From the beginning up to where the cut-over is called. */
      toGo: async (): Promise<void> => {
        await say('start', {});
        await sign('load');
        await sign('go-no-go');
        await until('the go', () =>
          record_().approvals.some((a) => a.gate === 'go-no-go' && a.state === 'approved'),
        );
      },
      cutover: () => say('cutover', { checklist: ['backup'] }),
    };
  };

  return { ...workers, script, open };
};
export type OpenMigration = Awaited<ReturnType<MigrationWorld['open']>>;
