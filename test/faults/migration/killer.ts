/** Kills whoever a migration stands on, one after the other, at points of its course that a seed decides. */
import { setTimeout as wait } from 'node:timers/promises';
import type { World } from '@perennial/legacy-erp/demo/world';
import { seeded } from '@perennial/testkit/random';
import { killInStack, orderOf } from '../victims.ts';
import { type Load, partCopied } from './measure.ts';

export const victims = ['worker', 'copyWorker', 'target', 'source', 'temporal', 'store'] as const;
export type Victim = (typeof victims)[number];

/** Resolves once the victim runs again: one fault at a time. */
const kill = async ({ servers }: Pick<World, 'servers'>, dir: string, victim: Victim): Promise<void> => {
  if (victim === 'source') return servers.old.crash();
  if (victim === 'target') return servers.erp.crash();
  return killInStack(dir, victim);
};

/** Three in four come while rows are copied, the others until the new system is in service. */
const course = 4 / 3;
/** From the last row copied to the end of the course, unless the run is faster. */
const afterwardsMs = 20_000;

/** 0 to 1 with the rows that are copied, then on with the time. */
const courseOf = (target: string, load: Load): (() => Promise<number>) => {
  let copiedAt: number | undefined;
  return async () => {
    if (copiedAt === undefined) {
      // While the target is away nobody can say.
      const part = await partCopied(target, load).catch(() => 0);
      if (part < 1) return part;
      copiedAt = Date.now();
    }
    return 1 + ((Date.now() - copiedAt) / afterwardsMs) * (course - 1);
  };
};

type Killing = { dir: string; load: Load; seed: number; kills: number; over: AbortSignal };

/** `over` ends it early. Answers who was killed. */
export const killAll = async (
  world: Pick<World, 'servers' | 'urls'>,
  { dir, load, seed, kills, over }: Killing,
  say: (text: string) => void,
): Promise<Victim[]> => {
  const random = seeded(seed);
  const order = orderOf(victims, random, kills);
  const points = order.map(() => random() * course).sort((a, b) => a - b);
  const now = courseOf(world.urls.erp, load);
  const killed: Victim[] = [];
  for (const [i, victim] of order.entries()) {
    let at = await now();
    for (; at < (points[i] ?? 0) && !over.aborted; at = await now()) await wait(100);
    if (over.aborted) break;
    say(`kill ${i + 1}: ${victim}, at ${Math.floor(at * 100)} % of the rows`);
    await kill(world, dir, victim);
    killed.push(victim);
  }
  return killed;
};
