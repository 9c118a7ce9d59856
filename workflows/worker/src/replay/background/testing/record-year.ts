/** Records the contract year's workflow if it has no history yet. Run it with `node`. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectTemporal } from '@perennial/temporal/connect';
import { jobWorkflowId } from '@perennial/temporal/ids';
import { startJob } from '@perennial/temporal/start-job';
import { startStack } from '@perennial/testkit/stack/start';
import { NativeConnection, Worker } from '@temporalio/worker';
import { bundleWorkflows } from '../../../bundle.ts';
import { textOf } from '../../testing/history-file.ts';

const file = join(import.meta.dirname, '../histories/contract-year.history.json');
if (existsSync(file)) process.exit();

const stack = await startStack({ services: [] });
try {
  const { temporal: address, namespace } = stack.ready;
  const { client, connection } = await connectTemporal({ address, namespace });
  const [job, taskQueue] = [{ tenant: 'north', id: 'acme.2026' }, 'record-flow'];
  const handle = client.workflow.getHandle(jobWorkflowId('contract-year', job));
  const waiting = (phase, ms) => ({
    customer: 'acme',
    phase,
    details: phase,
    owner: 'lei',
    wait: { until: 1e12, ms, summary: 'Next' },
  });
  // A timer that fires, a step that changes no attribute, a wake-up, and the end.
  const steps = [
    waiting('on-track', 50),
    waiting('on-track', 50),
    waiting('overdue', 1e9),
    { customer: 'acme', phase: 'closed', details: '' },
  ];
  const advanceContractYear = async () => {
    if (steps.length === 2) setTimeout(() => void handle.signal('wake'), 1_000);
    return steps.shift();
  };
  const base = { connection: await NativeConnection.connect({ address }), namespace };
  const flow = await Worker.create({ ...base, taskQueue, workflowBundle: await bundleWorkflows() });
  const io = await Worker.create({ ...base, taskQueue: 'record-io', activities: { advanceContractYear } });
  await startJob(client, 'contract-year', job, taskQueue);
  await flow.runUntil(io.runUntil(handle.result()));
  writeFileSync(file, textOf(await handle.fetchHistory()));
  await Promise.all([base.connection.close(), connection.close()]);
} finally {
  await stack.stop();
}
