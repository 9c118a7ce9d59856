/** How many MongoDB operations an idle installation, an opening and a reply make, as the server's profiler counts them. */
import { setTimeout as wait } from 'node:timers/promises';
import { rootOf } from '@perennial/devstack/here';
import { median, resultOf } from '@perennial/testkit/bench/statistics';
import { type Db, MongoClient } from 'mongodb';
import type { Part, Say } from '../part.ts';
import { open, reply, startDesk } from './desk.ts';
import type { World } from './world.ts';

const tickets = 20;
/** Two requests a second. */
const gapMs = 500;
/** Long enough for the relay, the mail, the sealer and the search indexer. */
const settleMs = 3_000;
/** The periodic tasks run once a minute. */
const restMs = 60_000;

/** The names of the operations that `work` caused, such as `find tickets`. The profiler does not record commits. */
const profile = async (databases: Db[], work: () => Promise<unknown>): Promise<string[]> => {
  for (const db of databases) {
    await db.dropCollection('system.profile');
    await db.createCollection('system.profile', { capped: true, size: 2 ** 28 });
    await db.command({ profile: 2 });
  }
  await work();
  for (const db of databases) await db.command({ profile: 0 });
  const ours = { appName: 'perennial', 'command.hello': { $exists: false } };
  const entries = await Promise.all(
    databases.map((db) => db.collection('system.profile').find(ours).toArray()),
  );
  return entries
    .flat()
    .map(({ op, ns, command }) => `${op === 'command' ? Object.keys(command)[0] : op} ${ns.split('.')[1]}`);
};

type Counts = Record<'rest' | 'opening' | 'reply', number[]>;

const paced = async (request: (index: number) => Promise<unknown>): Promise<void> => {
  for (let i = 0; i < tickets; i += 1) await Promise.all([request(i), wait(gapMs)]);
};

const measure = async (checkout: string, reps: number, say: Say): Promise<Counts> => {
  const desk = await startDesk(checkout);
  const client = new MongoClient(desk.mongodb, { appName: 'profiler' });
  const counts: Counts = { rest: [], opening: [], reply: [] };
  const count = async (step: keyof Counts, per: number, work: () => Promise<unknown>): Promise<void> => {
    const names = await profile([client.db(), client.db('admin')], work);
    const largest = [...Map.groupBy(names, (name) => name)].sort(([, a], [, b]) => b.length - a.length);
    say(`${step}: ${largest.map(([name, { length }]) => `${name} ${(length / per).toFixed(1)}`).join(', ')}`);
    counts[step].push(names.length / per);
    await wait(settleMs);
  };
  try {
    // By default, the profiler drops an entry that has waited a millisecond for its lock.
    await client.db('admin').command({ setParameter: 1, internalQueryGlobalProfilingLockDeadlineMs: 10_000 });
    await reply(desk, await open(desk, 'warm-up'), 'Warm-up');
    // After a start, every periodic task is due.
    await wait(restMs);
    // First, because the watchdog also examines the tickets that the other steps leave open.
    for (let rep = 0; rep < reps; rep += 1) await count('rest', restMs / 1_000, () => wait(restMs));
    for (let rep = 0; rep < reps; rep += 1) {
      const ids: string[] = [];
      await count('opening', tickets, () =>
        paced(async (i) => ids.push(await open(desk, `operations ${i}`))),
      );
      await count('reply', tickets, () => paced((i) => reply(desk, ids[i] ?? '', `Reply ${i}`)));
    }
    return counts;
  } finally {
    await client.close();
    await desk.stop();
  }
};

export const operationCounts =
  (checkout: string | undefined): Part<World> =>
  async (_, reps, say) => {
    const ours = await measure(rootOf(), reps, say);
    const results = [
      resultOf('operations_at_rest', ours.rest, 'a second', { op: '<=', target: 6 }),
      resultOf('opening_operations', ours.opening, 'operations', { op: '<=', target: 25 }),
      resultOf('reply_operations', ours.reply, 'operations', { op: '<=', target: 20 }),
    ];
    if (!checkout) return results;
    const theirs = await measure(checkout, reps, say);
    const ratios = (step: keyof Counts): number[] => ours[step].map((count) => count / median(theirs[step]));
    return [
      ...results,
      resultOf('rest_operations_ratio', ratios('rest'), 'x'),
      resultOf('opening_operations_ratio', ratios('opening'), 'x'),
      resultOf('reply_operations_ratio', ratios('reply'), 'x'),
    ];
  };
