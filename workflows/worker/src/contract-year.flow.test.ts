import { customerRow, personRow } from '@perennial/domain/customers/register/schema';
import { systemActor } from '@perennial/domain/scope/rules';
import { addDays, dateAt } from '@perennial/domain/time/dates';
import { aContract } from '@perennial/features/testing/tenant';
import { jobWorkflowId } from '@perennial/temporal/ids';
import { searchAttributes } from '@perennial/temporal/search-attributes';
import { startJob } from '@perennial/temporal/start-job';
import { freshName } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { startFlowWorld } from './testing/flow-world.ts';

const patiently = { timeout: 30_000, interval: 50 };

test('a year whose workflow is lost starts again, and neither loses nor doubles an obligation or a notice', async () => {
  const { store, temporal, skipping, queues, stop } = await startFlowWorld('contract-year');
  onTestFinished(() => stop());
  const tenant = freshName('tenant');
  const scope = { tenant, actor: systemActor, requestId: 'test' };
  const lead = {
    id: 'lei',
    name: 'Lei',
    roles: ['lead'],
    locale: 'en',
    contacts: { email: 'lei@example.com' },
  };
  await store.registers.put(scope, 'people', [personRow.parse(lead)], undefined);
  await store.registers.put(scope, 'customers', [customerRow.parse({ id: 'acme', name: 'Acme' })], undefined);
  const from = dateAt('Asia/Shanghai', Date.now());
  const never = { every: 'never' };
  const obligations = {
    owner: 'lei',
    remindDaysBefore: [3],
    schedule: { 'annual-review': never, 'quarterly-report': never },
  };
  await store.contracts.put(scope, aContract('acme', { id: 'c', from, to: addDays(from, 59), obligations }), {
    reason: 'as signed',
  });
  const job = { tenant, id: `c.${from.slice(0, 4)}` };
  const workflowId = jobWorkflowId('contract-year', job);
  const handle = temporal.client.workflow.getHandle(workflowId);

  await startJob(temporal.client, 'contract-year', job, queues.flow);
  const phase = async () => (await handle.describe()).typedSearchAttributes.get(searchAttributes.phase);
  await expect.poll(phase, patiently).toBe('on-track');
  const { currentDetails } = await handle.query('__temporal_workflow_metadata');
  expect(currentDetails).toContain(`| ${addDays(from, 59)} | Renewal | Open | lei |`);
  await handle.terminate();

  await skipping.workflow.execute('contract-year', { workflowId, taskQueue: queues.flow, args: [job] });
  expect(await phase()).toBe('closed');
  expect((await store.contractYears.get(scope, job.id)).obligations).toMatchObject([
    { kind: 'renewal', state: 'missed' },
  ]);
  const { items } = await store.deliveries.list(scope, { limit: 9 });
  expect(items.map(({ id }) => id.split('/')[4]).sort()).toEqual(['escalation', 'overdue', 'reminder']);
});
