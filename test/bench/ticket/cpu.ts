/** The CPU time of an opening and of a reply, in all processes and with the work that follows them. */
import { setTimeout as wait } from 'node:timers/promises';
import { resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { cpuDuring } from '../usage.ts';
import { post, reply } from './tickets.ts';
import { startRelease, type World } from './world.ts';

const tickets = 100;
const warmUps = 1;
/** Apart, as at a real desk, so that they share no transaction. */
const gapMs = 100;
/** Long enough for the relay, the sealer and the search indexer. */
const settleMs = 3_000;

type Usage = Record<string, number>;

const totalOf = (usage: Usage): number => Object.values(usage).reduce((sum, ms) => sum + ms, 0);

/** Milliseconds for each ticket, by process. */
const usageOf = async (world: World, step: (index: number) => Promise<unknown>): Promise<Usage> => {
  const { bareWorker: _, ...pids } = world.pids;
  const used = await cpuDuring(pids, async () => {
    for (let i = 0; i < tickets; i += 1) await Promise.all([step(i), wait(gapMs)]);
    await wait(settleMs);
  });
  return Object.fromEntries(Object.entries(used).map(([name, ms]) => [name, ms / tickets]));
};

const round = async (world: World): Promise<{ opening: Usage; reply: Usage }> => {
  const ids: string[] = [];
  return {
    opening: await usageOf(world, async (i) => ids.push(await post(world, `cpu ${i}`))),
    reply: await usageOf(world, (i) => reply(world, ids[i] ?? '', `Reply ${i}`)),
  };
};

export const cpuTime =
  (checkout: string | undefined): Part<World> =>
  async (world, reps, say) => {
    const other = await startRelease(checkout);
    try {
      const rounds = [];
      for (let rep = 0; rep < warmUps + reps; rep += 1) {
        const pair = { ours: await round(world), theirs: other && (await round(other)) };
        say(JSON.stringify(pair));
        if (rep >= warmUps) rounds.push(pair);
      }
      const results = [];
      for (const step of ['opening', 'reply'] as const) {
        const ratios = rounds.flatMap(({ ours, theirs }) =>
          theirs ? totalOf(ours[step]) / totalOf(theirs[step]) : [],
        );
        results.push(
          resultOf(
            `${step}_cpu_ms`,
            rounds.map(({ ours }) => totalOf(ours[step])),
            'ms',
          ),
        );
        if (other) results.push(resultOf(`${step}_cpu_ratio`, ratios, 'x', { op: '<=', target: 0.8 }));
      }
      return results;
    } finally {
      await other?.stop();
    }
  };
