/** What P1 tickets and replies suffer when 2,000 P3 deadlines fall on one instant. */
import { setTimeout as wait } from 'node:timers/promises';
import { maxSpreadMs } from '@perennial/domain/desk/ticket/scheduling/rules';
import { ticketCommander } from '@perennial/features/desk/ticket/actions/commander';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { resultOf } from '@perennial/testkit/bench/statistics';
import { aCommand } from '@perennial/testkit/flow/command';
import type { Part } from '../part.ts';
import { openRunning } from './bulk-tickets.ts';
import { tally } from './tally.ts';
import { type Deadline, type Planned, scope, tenant } from './tickets.ts';
import type { World } from './world.ts';

/** Seconds after closing time at which a P1 is due, and a P3 of the crowd gets a reply. */
const probes = [0, 1, 2, 5, 10, 20, 40, 80];
const none = { op: '<=', target: 0 } as const;

const open = async (world: World, deadlines: Deadline[]): Promise<Planned[]> => {
  const numbers = await openRunning(world, deadlines);
  return deadlines.map((deadline, i) => ({ ...deadline, no: numbers[i] ?? '' }));
};

/** Until the escalation, and with it its notification, is in the store. */
const escalationMs = async ({ store }: World, { no, at }: Planned): Promise<number> => {
  await wait(at - Date.now());
  while (!(await store.tickets.get(scope, no))?.record.escalation) {
    if (Date.now() > at + maxSpreadMs) throw new Error(`${no} did not escalate`);
    await wait(100);
  }
  return Date.now() - at;
};

const replyMs = async ({ client, store }: World, no: string, at: number): Promise<number> => {
  await wait(at - Date.now());
  const reply = aCommand('messages', { text: 'Any news?' });
  await ticketCommander(client, store, maxSpreadMs)(ticketWorkflowId(tenant, no), reply, { tenant, seq: 1 });
  return Date.now() - at;
};

export const closingTime: Part<World> = async (world, _, say) => {
  const count = Math.min(2_000, world.tickets);
  const began = Date.now();
  await openRunning(world, Array(100));
  const openingMs = ((Date.now() - began) / 100) * count;
  const at = Math.ceil((Date.now() + 1.5 * openingMs + 20_000) / 60_000) * 60_000;
  const kind = 'clock-breached';
  const urgent = await open(
    world,
    probes.map((s) => ({ kind, at: at + s * 1_000 })),
  );
  const crowd = await open(world, Array(count).fill({ kind, at, level: 'P3' }));
  if (Date.now() > at) throw new Error('opening the tickets took longer than expected: run it again');
  say(`clocks: ${count} P3 tickets are due in ${((at - Date.now()) / 1_000).toFixed(0)} s`);
  const [escalations, replies] = await Promise.all([
    Promise.all(urgent.map((ticket) => escalationMs(world, ticket))),
    Promise.all(urgent.map((probe, i) => replyMs(world, crowd.at(-1 - i)?.no ?? '', probe.at))),
  ]);
  const isWaiting = async (): Promise<boolean> =>
    (await world.store.watchdog.overdue('P3', at + 1, 1)).length > 0;
  while (Date.now() < at + maxSpreadMs && (await isWaiting())) await wait(1_000);
  const { lateMs, lost, doubled, misstamped } = await tally(world, [...urgent, ...crowd], [], 120_000);
  const { count: restarts } = await world.client.workflow.count(
    "WorkflowType = 'ticket' AND ExecutionStatus = 'Terminated'",
  );
  return [
    resultOf('closing_p1_escalation_max', [Math.max(...escalations)], 'ms', { op: '<=', target: 5_000 }),
    resultOf('closing_reply_max', [Math.max(...replies)], 'ms', { op: '<=', target: 3_000 }),
    resultOf('closing_last_p3', [Math.max(...lateMs) / 1_000], 's'),
    ...Object.entries({ lost, doubled, misstamped, restarts }).map(([name, events]) =>
      resultOf(`closing_${name}`, [events], 'events', none),
    ),
  ];
};
