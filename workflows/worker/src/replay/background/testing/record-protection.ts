/** Records the drill and security review workflows that have no history yet. Run it with `node`. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { outcomeSignal } from '@perennial/definitions/platform/approval/contract';
import { jobDone } from '@perennial/domain/platform/background/rules';
import { defaultDisplay } from '@perennial/domain/platform/flow/display/rules';
import { stepsOf } from '@perennial/features/prevention/drill/rules/checks';
import { connectTemporal } from '@perennial/temporal/connect';
import { jobWorkflowId } from '@perennial/temporal/ids';
import { startJob } from '@perennial/temporal/start-job';
import { anApproval } from '@perennial/testkit/flow/an-approval';
import { startStack } from '@perennial/testkit/stack/start';
import { NativeConnection, Worker } from '@temporalio/worker';
import { bundleWorkflows } from '../../../bundle.ts';
import { textOf } from '../../testing/history-file.ts';

const stack = await startStack({ services: [] });
try {
  const { temporal: address, namespace } = stack.ready;
  const { client, connection } = await connectTemporal({ address, namespace });
  const [job, taskQueue] = [{ tenant: 'north', id: 'DR-1001' }, 'record-flow'];
  const target = { ms: 60_000, source: 'policy' };
  const progress = {
    site: 'plant',
    customer: 'acme',
    targets: { rpo: target, rto: target },
    display: defaultDisplay,
  };
  let loads = 0;
  const activities = {
    /** The approval's signal comes before the store has its outcome, so the workflow reads three times. */
    loadDrill: async () => {
      loads += 1;
      if (loads === 1) await client.workflow.getHandle(jobWorkflowId('drill', job)).signal(outcomeSignal, {});
      if (loads < 3) return { ...progress, steps: [], approval: anApproval({ tenant: 'north' }) };
      return { ...progress, steps: stepsOf({ checks: [{ id: 'lots' }, { id: 'orders' }], limitMinutes: 1 }) };
    },
    runDrillStep: async (_, step) => (step === 'check/lots' ? 'failed' : 'passed'),
    endDrill: async () => ({ state: 'failed', rpoMs: 1_000 }),
    runSecurityReview: async () => jobDone,
  };
  const base = { connection: await NativeConnection.connect({ address }), namespace };
  const flow = await Worker.create({ ...base, taskQueue, workflowBundle: await bundleWorkflows() });
  const io = await Worker.create({ ...base, taskQueue: 'record-io', activities });
  const play = async (): Promise<void> => {
    for (const kind of ['drill', 'security-review'] as const) {
      const file = join(import.meta.dirname, `../histories/${kind}.history.json`);
      if (existsSync(file)) continue;
      await startJob(client, kind, job, taskQueue);
      const handle = client.workflow.getHandle(jobWorkflowId(kind, job));
      await handle.result();
      writeFileSync(file, textOf(await handle.fetchHistory()));
    }
  };
  await flow.runUntil(io.runUntil(play));
  await Promise.all([base.connection.close(), connection.close()]);
} finally {
  await stack.stop();
}
