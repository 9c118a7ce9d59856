import { setTimeout as wait } from 'node:timers/promises';
import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { cpuDuring } from '../usage.ts';
import { liveBare } from './bare.ts';
import { inTurns, timed } from './load.ts';
import { assertSameWork, baselineWork, workOf } from './same-work.ts';
import { liveDirectly } from './tickets.ts';
import type { World } from './world.ts';

const count = 16;
const lanes = 8;

/** Temporal's lists follow up to half a minute later, which would slow down whatever is measured next. */
const listed = async ({ client }: World, workflowId: string): Promise<void> => {
  const phase = async () => (await client.workflow.getHandle(workflowId).describe()).searchAttributes.Phase;
  while ((await phase())?.[0] !== 'closed') await wait(500);
};

/** Whole tickets against whole bare workflows, and how long the history of a ticket gets. */
export const lifecycle: Part<World> = async (world, reps, say): Promise<Result[]> => {
  const { client } = world;
  // The second of each is looked at: at the very first everything is slow, and a slow ticket takes other timers.
  await Promise.all([liveDirectly(world), liveBare(world, 'bare-life-warm-up', { timers: 3 })]);
  const work = await workOf(client, await liveDirectly(world));
  const bareWork = await workOf(client, await liveBare(world, 'bare-life-trial', baselineWork));
  say(`lifecycle: ${assertSameWork(work, bareWork)}`);
  const ratios: number[] = [];
  const events: number[] = [];
  const round = (name: string, rep: number, lived: string[]) =>
    inTurns(
      rep,
      () => timed(count, lanes, async () => lived.push(await liveDirectly(world))),
      () => timed(count, lanes, (i) => liveBare(world, `bare-life-${name}-${i}`, baselineWork)),
    );
  // Until V8 has optimised the code, it takes more CPU time.
  for (const name of ['warm-up-1', 'warm-up-2', 'warm-up-3']) await round(name, 0, []);
  for (let rep = 0; rep < reps; rep += 1) {
    const lived: string[] = [];
    const took = await round(`${rep}`, rep, lived);
    ratios.push(took.ours / took.bare);
    const lengths: number[] = [];
    for (const id of lived) lengths.push((await client.workflow.getHandle(id).describe()).historyLength);
    events.push(Math.max(...lengths));
    say(`lifecycle ${rep + 1}/${reps}: ours ${took.ours.toFixed(2)} s, bare ${took.bare.toFixed(2)} s`);
  }
  const profile = async (live: (i: number) => Promise<unknown>): Promise<string> => {
    const used = Object.entries(await cpuDuring(world.pids, () => timed(count, lanes, live)));
    return used.map(([name, ms]) => `${name} ${(ms / count).toFixed(0)}`).join(', ');
  };
  say(
    `lifecycle: CPU ms per bare workflow: ${await profile((i) => liveBare(world, `bare-life-cpu-${i}`, baselineWork))}`,
  );
  say(`lifecycle: CPU ms per ticket: ${await profile(() => liveDirectly(world))}`);
  await listed(world, await liveDirectly(world));
  return [
    resultOf('lifecycle_ratio', ratios, 'x', { op: '<=', target: 1.15 }),
    resultOf('events_typical', events, 'events', { op: '<=', target: 130 }),
  ];
};
