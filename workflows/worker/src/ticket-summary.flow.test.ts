import { displayOfStaff } from '@perennial/domain/platform/flow/display/of-vendor';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { startTicket } from '@perennial/temporal/start-ticket';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startFlowWorld } from './testing/flow-world.ts';

test('a ticket keeps its summary, language and time zone when it continues as new', async () => {
  const { temporal, store, queues, stop } = await startFlowWorld('ticket-summary');
  onTestFinished(stop);
  const { record, terms, event } = aTicket({ level: 'P3' });
  const workflowId = ticketWorkflowId(record.tenant, record.no);
  const scope = {
    tenant: record.tenant,
    actor: { id: 'mo', kind: 'person', role: 'agent' },
    requestId: 't',
  } as const;
  await store.tickets.open(scope, { record, event, start: { workflowId, input: {} } });
  const display = displayOfStaff([{ roles: [], locale: 'en', timeZone: 'Asia/Kolkata' }], Date.now());
  await startTicket(temporal.client, {
    ...record,
    workflowId,
    input: { record, terms },
    display,
    taskQueue: queues.flow,
  });
  const handle = temporal.client.workflow.getHandle(workflowId);
  const first = await handle.describe();

  // As many as the history limit.
  await Promise.all(Array.from({ length: 1_500 }, () => handle.signal('reflush')));
  const continued = async () => expect((await handle.describe()).runId).not.toBe(first.runId);
  await vi.waitFor(continued, { timeout: 60_000, interval: 200 });

  const summary = await first.staticSummary();
  expect((await handle.describe()).memo).toMatchObject({ summary });
  const { currentDetails } = await handle.query<{ currentDetails: string }>('__temporal_workflow_metadata');
  expect(currentDetails).toContain(`**${summary}**`);
  expect(currentDetails).toMatch(/As of: .* \(UTC\+05:30\)/);
}, 120_000);
