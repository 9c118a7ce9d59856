/**
 * Opens tickets by the thousand. Each gets its row, its event and a workflow. The notification, search entry and audit
 * event of the opening are left out, because they would take hours.
 */
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { positionAt } from '@perennial/store/desk/ticket/position';
import { rowOf } from '@perennial/store/desk/ticket/row';
import { eventRowOf } from '@perennial/store/desk/ticket/write-events';
import { startOnce } from '@perennial/temporal/start-once';
import { startTicket } from '@perennial/temporal/start-ticket';
import { taskQueues } from '@perennial/temporal/task-queues';
import { until } from '@perennial/test-faults/cluster/until';
import { timed } from '../ticket/load.ts';
import { tasksWaiting } from './backlog.ts';
import { type Deadline, nextTicket } from './tickets.ts';
import type { Desk } from './world.ts';

type Ticket = ReturnType<typeof nextTicket>;

const batchSize = 200;

/** Returns the tickets' numbers. */
const openAll = async (
  { mongodb }: Desk,
  tickets: Ticket[],
  lanes: number,
  start: (ticket: Ticket) => Promise<void>,
): Promise<string[]> => {
  await withClient(mongodb, async (client) => {
    const { rows } = contextOf(client);
    // In small batches, because the watchdog starts a stored ticket whose workflow stays missing.
    for (let from = 0; from < tickets.length; from += batchSize) {
      const batch = tickets.slice(from, from + batchSize);
      await rows.tickets.insertMany(batch.map(({ record }) => rowOf(record, positionAt(Date.now()))));
      await rows.events.insertMany(
        batch.map(({ record, event, start }) => eventRowOf(record, event, start.workflowId)),
      );
      await timed(batch.length, lanes, async (i) => batch[i] && start(batch[i]));
    }
  });
  return tickets.map(({ record }) => record.no);
};

/** Opens one ticket per entry, and waits until the workers have caught up. */
export const openRunning = async (world: Desk, deadlines: (Deadline | undefined)[]): Promise<string[]> => {
  const numbers = await openAll(world, Array.from(deadlines, nextTicket), 4, ({ start, record }) =>
    startTicket(world.client, { ...start, ...record }),
  );
  await until('the workers', async () => (await tasksWaiting(world)) < 10);
  return numbers;
};

/**
 * The workflows are started with a delay of 20 days, which is several times quicker. Like an idle ticket's, each is an
 * open execution with one distant timer on the server, and nothing in a worker.
 */
export const openDormant = (world: Desk, count: number): Promise<string[]> =>
  openAll(
    world,
    Array.from({ length: count }, () => nextTicket()),
    32,
    ({ start: { workflowId, input } }) =>
      startOnce(world.client, 'ticket', input, {
        workflowId,
        taskQueue: taskQueues.flow,
        startDelay: '20 days',
      }),
  );
