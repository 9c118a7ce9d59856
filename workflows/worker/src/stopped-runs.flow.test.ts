import { personRow } from '@perennial/domain/register/schema';
import { systemActor } from '@perennial/domain/scope/rules';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { startTicket } from '@perennial/temporal/start-ticket';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshName } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startFlowWorld } from './testing/flow-world.ts';

test('a cancelled and a terminated ticket are reported once each; a restarted one is not', async () => {
  const { store, temporal, queues, stop } = await startFlowWorld('stopped');
  onTestFinished(stop);
  const { client } = temporal;
  const tenant = freshName('north');
  const scope = { tenant, actor: systemActor, requestId: 'test' };
  const lead = personRow.parse({
    id: 'lei',
    name: 'Lei',
    roles: ['lead'],
    locale: 'en',
    contacts: { email: 'lei@example.com' },
  });
  await store.registers.put(scope, 'people', [lead], undefined);
  const open = async (number: number) => {
    const { record, terms, event } = aTicket({ level: 'P3', tenant, number });
    const workflowId = ticketWorkflowId(tenant, record.no);
    await store.tickets.open(scope, { record, event, start: { workflowId, input: {} } });
    await startTicket(client, { workflowId, input: { record, terms }, taskQueue: queues.flow, ...record });
    const handle = client.workflow.getHandle(workflowId);
    await handle.query('record');
    return handle;
  };
  await (await open(1_001)).cancel();
  await (await open(1_002)).terminate();
  const restarted = await open(1_003);
  await restarted.terminate();
  await client.workflow.start('ticket', { workflowId: restarted.workflowId, taskQueue: 'nobody' });
  await open(1_004);
  const ended = `TaskQueue = '${queues.flow}' AND ExecutionStatus IN ('Canceled', 'Terminated')`;
  await vi.waitFor(async () => expect((await client.workflow.count(ended)).count).toBe(3), 20_000);

  for (const round of [1, 2])
    await client.workflow.execute('reminders', { workflowId: `${tenant}-${round}`, taskQueue: queues.flow });
  const { items } = await store.deliveries.list(scope, { limit: 100 });
  const reports = items.filter(({ id }) => id.startsWith('stopped-run/'));
  expect(reports.map(({ recipient, payload }) => `${recipient}: ${payload.subject}`).sort()).toEqual([
    'lei: A workflow of T-1001 was cancelled in Temporal',
    'lei: A workflow of T-1002 was terminated in Temporal',
  ]);
  expect(reports[0]?.payload.text).toContain('perennial reconcile');
});
