import { backgroundActivities } from '@perennial/activities/platform/background/create';
import { jobDone } from '@perennial/domain/platform/background/rules';
import { openStore } from '@perennial/features/open-store';
import { createLogger } from '@perennial/service-kit/logger';
import { jobWorkflowId } from '@perennial/temporal/ids';
import { startJob } from '@perennial/temporal/start-job';
import { bareDatabase, temporalAddress } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test, vi } from 'vitest';
import { scriptedWorkers } from './testing/scripted-workers.ts';

test('a kind without a workflow type runs its module’s step in the generic workflow', async () => {
  const example = vi.fn().mockResolvedValueOnce({ status: 'Working', waitMs: 0 }).mockResolvedValue(jobDone);
  const store = openStore({ uri: bareDatabase() });
  onTestFinished(() => store.close());
  const deps = { store, now: Date.now, logger: createLogger('test', 'silent'), connectors: {} };
  const io = backgroundActivities(deps, undefined, [{ steps: { example } }]);
  const { client, taskQueue, stop } = await scriptedWorkers(temporalAddress(), 'generic', { flow: {}, io });
  onTestFinished(stop);
  const job = { tenant: 'north', id: 'X-1' };
  await startJob(client, 'example', job, taskQueue);
  await client.workflow.getHandle(jobWorkflowId('example', job)).result();
  expect(example.mock.calls.map(([, given]) => given)).toEqual([job, job]);
});
