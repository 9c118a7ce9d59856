/** Tickets with three clocks each, stored and started as intake does it, without HTTP. */
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { ClockPolicy } from '@perennial/domain/sla/policy/rules';
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { positionAt } from '@perennial/store/ticket/position';
import { rowOf } from '@perennial/store/ticket/row';
import { eventRowOf } from '@perennial/store/ticket/write-events';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { startTicket } from '@perennial/temporal/start-ticket';
import { until } from '@perennial/test-faults/cluster/until';
import { aPolicy, aTicket, someTerms } from '@perennial/testkit/flow/a-ticket';
import type { Say } from '../part.ts';
import { timed } from '../ticket/load.ts';
import { tasksWaiting } from './backlog.ts';
import type { Desk } from './world.ts';

const day = 86_400_000;
export const tenant = 'clocks-bench';
export const scope: Scope = { tenant, actor: systemActor, requestId: 'bench' };

/** What one ticket is to say, and when. */
export type Deadline = { kind: 'clock-warning' | 'clock-breached'; at: number };
export type Planned = Deadline & { no: string };

/** Without warnings and so far ahead that nothing of it happens while anybody measures. */
const quiet = (name: ClockPolicy['goal'], days: number, kind: ClockPolicy['kind'] = 'sla'): ClockPolicy =>
  aPolicy(name, days * day, { kind, warnAtPct: [] });

/** A warning at 1 % leaves the due instant a hundred times as far away: each ticket says one thing. */
const loud = (openedAt: number, { kind, at }: Deadline): ClockPolicy =>
  kind === 'clock-breached'
    ? aPolicy('response', at - openedAt, { warnAtPct: [] })
    : aPolicy('response', (at - openedAt) * 100, { warnAtPct: [1] });

let opened = 0;

/** A ticket with three clocks. One of them brings `deadline`; without it, nothing is due for weeks. */
const nextTicket = (deadline?: Deadline) => {
  const openedAt = Date.now();
  const response = deadline ? loud(openedAt, deadline) : quiet('response', 30);
  const clocks = [quiet('acknowledge', 20, 'ola'), response, quiet('resolution', 40)];
  const base = someTerms();
  opened += 1;
  const { record, terms, event } = aTicket({
    tenant,
    level: 'P1',
    openedAt,
    number: 1_000 + opened,
    terms: { ...base, levels: { ...base.levels, P1: { clocks } } },
  });
  return {
    record,
    event,
    start: { workflowId: ticketWorkflowId(tenant, record.no), input: { record, terms } },
  };
};

/** Returns the ticket's number. */
export const openTicket = async ({ client, store }: Desk, deadline?: Deadline): Promise<string> => {
  const ticket = nextTicket(deadline);
  await store.tickets.open(scope, ticket);
  await store.starts.done(ticket.start.workflowId);
  await startTicket(client, { ...ticket.start, ...ticket.record });
  return ticket.record.no;
};

const chunkSize = 1_000;

/**
 * Opens tickets without a near deadline, and returns their numbers. Each has its row, its event and a running workflow.
 * The notification, search entry and audit event of the opening are left out, because they would take hours.
 */
export const openQuiet = (world: Desk, count: number, say: Say): Promise<string[]> =>
  withClient(world.mongodb, async (connection) => {
    const { rows } = contextOf(connection);
    const [numbers, began]: [string[], number] = [[], Date.now()];
    while (numbers.length < count) {
      const chunk = Array.from({ length: Math.min(chunkSize, count - numbers.length) }, () => nextTicket());
      await rows.tickets.insertMany(chunk.map(({ record }) => rowOf(record, positionAt(Date.now()))));
      await rows.events.insertMany(
        chunk.map(({ record, event, start }) => eventRowOf(record, event, start.workflowId)),
      );
      await timed(chunk.length, 4, async (i) => {
        const ticket = chunk[i];
        if (ticket) await startTicket(world.client, { ...ticket.start, ...ticket.record });
      });
      await until('the workers', async () => (await tasksWaiting(world)) < 50);
      numbers.push(...chunk.map(({ record }) => record.no));
      say(`clocks: ${numbers.length} of ${count} open after ${((Date.now() - began) / 1_000).toFixed(0)} s`);
    }
    return numbers;
  });
