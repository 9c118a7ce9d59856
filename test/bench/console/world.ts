/** All services and a browser, and in the store a year of tickets, with 1,000 of them open. */
import { join } from 'node:path';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { rootOf } from '@perennial/devstack/here';
import { openStore } from '@perennial/features/open-store';
import { type Desk, openDesk } from '@perennial/test-e2e/browser/open';
import { type Visits, visitsTo } from '@perennial/test-e2e/browser/visits';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import type { Say } from '../part.ts';
import { seedTickets } from './seed.ts';

export type World = {
  ready: TestStack['ready'];
  /** API key of a lead of the demo's vendor. */
  key: string;
  desk: Desk;
  visits: Visits;
  stop: () => Promise<void>;
};

export const startWorld = async (tickets: number, say: Say): Promise<World> => {
  const stack = await startStack({
    services: ['intake', 'reporting', 'worker', 'console'],
    mail: false,
    serviceEnv: { LOG_LEVEL: 'error', WATCHDOG: 'off' },
    seed: (addresses) =>
      seedDemo({ ...addresses, dir: join(rootOf(), addresses.mail, '..'), stories: false }),
  });
  const closers = [stack.stop];
  const stop = async (): Promise<void> => {
    for (const close of closers.toReversed()) await close();
  };
  try {
    const { ready } = stack;
    if (!ready.keys) throw new Error('the stack has no keys');
    const store = openStore({ uri: ready.mongodb });
    const began = performance.now();
    await seedTickets(store, tickets);
    await store.close();
    say(`${tickets} tickets seeded in ${Math.round((performance.now() - began) / 1_000)} s`);
    const desk = await openDesk('en-GB');
    closers.push(desk.close);
    return { ready, key: ready.keys.lead, desk, visits: visitsTo(ready, async () => desk), stop };
  } catch (e) {
    await stop();
    throw e;
  }
};
