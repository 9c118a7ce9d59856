/** The CPU time of the watchdog's passes, in its own process, MongoDB and Temporal together. */
import { setTimeout as wait } from 'node:timers/promises';
import { passEveryMs, watchdogOf } from '@perennial/features/customers/recovery/watchdog/watchdog';
import { createLogger } from '@perennial/service-kit/logger';
import { resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { cpuDuring } from '../usage.ts';
import { openDormant } from './bulk-tickets.ts';
import type { World } from './world.ts';

const passes = 12;

export const watchdogCost: Part<World> = async (world, reps, say) => {
  const { client, store, intake } = world;
  let open = (await store.watchdog.open('ticket', world.tickets)).length;
  while (open < world.tickets) {
    open += (await openDormant(world, Math.min(1_000, world.tickets - open))).length;
    say(`clocks: ${open} of ${world.tickets} tickets are open`);
  }
  // Temporal lists new workflows in the background.
  while ((await client.workflow.count("ExecutionStatus = 'Running'")).count < open) await wait(10_000);
  const pass = watchdogOf({
    client,
    // Intake's own watchdog holds the lease.
    store: { ...store, watchdog: { ...store.watchdog, lease: async () => true } },
    dryRun: false,
    intakeUrl: intake,
    consoleUrl: intake,
    now: Date.now,
    logger: createLogger('watchdog', 'warn'),
  });
  // The supervisor is this process, which is counted as the watchdog.
  const { intake: _, worker: __, supervisor: ___, ...servers } = world.pids();
  const shares: number[] = [];
  await pass();
  for (let rep = 0; rep < reps; rep += 1) {
    const used = await cpuDuring({ ...servers, watchdog: process.pid }, async () => {
      for (let i = 0; i < passes; i += 1) await pass();
    });
    say(`watchdog ${rep + 1}/${reps}: CPU ms of ${passes} passes: ${JSON.stringify(used)}`);
    shares.push((100 * Object.values(used).reduce((sum, ms) => sum + ms)) / (passes * passEveryMs));
  }
  return [resultOf('watchdog_cpu', shares, '% of a core', { op: '<', target: 5 })];
};
