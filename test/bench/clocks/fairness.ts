/** How much later one vendor's warnings and breaches are stored while another vendor opens tickets as fast as it can. */
import { setTimeout as wait } from 'node:timers/promises';
import { withClient } from '@perennial/store/core/bulk-client';
import { until } from '@perennial/test-faults/cluster/until';
import { openTicket } from '@perennial/test-faults/driver';
import { percentile, type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part, Say } from '../part.ts';
import { timed } from '../ticket/load.ts';
import { untilWorkedOff } from './backlog.ts';
import { planDeadlines } from './plan-deadlines.ts';
import { tenant } from './tickets.ts';
import type { Desk } from './world.ts';

export type World = Desk & {
  /** The address of an intake replica; they take turns. */
  intakeFor: (turn: number) => string;
  /** An agent's key of the demo vendor. */
  key: string;
};

const plan = { count: 40, everyMs: 500 };
const burst = { tickets: 400, clients: 32 };

/** The time from each due instant until its event is stored. `meanwhile` starts at the first. */
const latenessMs = (world: World, say: Say, meanwhile: () => Promise<unknown>): Promise<number[]> =>
  withClient(world.mongodb, async (client) => {
    const late: number[] = [];
    const match = { 'fullDocument.tenant': tenant, 'fullDocument.event.kind': /^clock-/ };
    await using events = client
      .db()
      .collection('events')
      .watch([{ $match: match }]);
    events.on(
      'change',
      (change) => 'fullDocument' in change && late.push(Date.now() - change.fullDocument?.event.at),
    );
    const { first } = await planDeadlines(world, plan, say);
    await wait(first - Date.now());
    await meanwhile();
    await until('the deadlines', () => late.length >= plan.count);
    return late;
  });

export const fairness: Part<World> = async (world, reps, say): Promise<Result[]> => {
  const delays: number[][] = [];
  const atRest = percentile(await latenessMs(world, say, async () => {}), 50);
  for (let rep = 0; rep < reps; rep += 1) {
    const late = await latenessMs(world, say, async () => {
      const seconds = await timed(burst.tickets, burst.clients, (i) =>
        openTicket(world.intakeFor(i), world.key, `burst ${i}`),
      );
      say(`fairness ${rep + 1}/${reps}: ${burst.tickets} tickets accepted in ${seconds.toFixed(0)} s`);
    });
    delays.push(late.map((ms) => ms - atRest));
    await until(
      'the burst to be started',
      async () => (await world.store.starts.oldestAgeMs(Date.now())) === 0,
    );
    await untilWorkedOff(world, say);
  }
  return [
    resultOf('stored_after_at_rest_median', [atRest], 'ms'),
    resultOf(
      'delay_by_burst_median',
      delays.map((run) => percentile(run, 50)),
      'ms',
    ),
    resultOf(
      'delay_by_burst_longest',
      delays.map((run) => Math.max(...run)),
      'ms',
      { op: '<=', target: 1_000 },
    ),
  ];
};
