/** Whole fleets against bare child workflows that do as many activities in the same waves. */
import { percentileOf, type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { inTurns } from '../ticket/load.ts';
import { residentMb } from '../usage.ts';
import { longestHistory, type Site, siteOf } from './histories.ts';
import { type Upgraded, upgradeFleet } from './ours.ts';
import type { World } from './world.ts';

/** Of a fleet's sites, spread over its waves, the histories of so many are read. */
const sampled = 20;

/** The baseline's activities, per site and for the fleet. Fixed, so that its work does not shrink when an upgrade's does. */
const baselineWork = { site: 24, fleet: 17 };

const steps = new Set(['preflight', 'runStep', 'measureInvariants', 'verifySite']);

const sample = (client: World['client'], { tenant, no, sites }: Upgraded): Promise<Site[]> =>
  Promise.all(
    sites
      .filter((_, i) => i % Math.ceil(sites.length / sampled) === 0)
      .map((site) => siteOf(client, `site-upgrade/${tenant}/${no}/${site}`, (type) => steps.has(type))),
  );

/** In four waves, and beside it a small fleet of one wave. */
export const rollout =
  (many: number): Part<World> =>
  async (world, reps, say): Promise<Result[]> => {
    const wave = Math.ceil(many / 4);
    const few = Math.min(wave, 50);
    const { client, bareClient, store, bareQueue, hire } = world;
    const queue = 'fleet';
    const worker = await hire(queue);
    const ours = (sites: number) =>
      upgradeFleet({ client, store, queue }, { count: sites, wave: Math.min(sites, wave) });
    const memory: number[] = [];
    const held: number[] = [];
    let upgraded = 0;
    /** After each fleet: what the worker takes, and what of it is no garbage. */
    const weigh = async ({ sites }: Upgraded): Promise<void> => {
      upgraded += sites.length;
      memory.push(residentMb(worker.pid));
      held.push(Number(await worker.ask('memory')));
      say(`rollout: after ${upgraded} sites ${memory.at(-1)?.toFixed(0)} MB, ${held.at(-1)} MB of them held`);
    };
    // Warms the worker up.
    const trial = await ours(few);
    await weigh(trial);
    const [site] = await sample(client, trial);
    if (!site) throw new Error('no site was looked at');
    const { activities, local } = site;
    const own = (await siteOf(client, `upgrade/${trial.tenant}/${trial.no}`, () => false)).activities;
    say(`rollout: ${activities} activities a site, ${local} of them local, ${own} of the upgrade itself`);
    const bare = async (sites: number, name: string): Promise<{ seconds: number; id: string }> => {
      const id = `bare-fleet-${name}`;
      const waves = sites === few ? [few] : Array.from({ length: 4 }, () => wave);
      const began = performance.now();
      await bareClient.workflow.execute('bareFleet', {
        taskQueue: bareQueue,
        workflowId: id,
        workflowExecutionTimeout: '2h',
        args: [waves, baselineWork.site, Math.ceil(baselineWork.fleet / waves.length)],
      });
      return { seconds: (performance.now() - began) / 1_000, id };
    };
    await bare(few, 'trial');
    const found = { ratios: [], growth: [], events: [] } as Record<string, number[]>;
    const pauses: number[][] = [];
    const barePauses: number[][] = [];
    for (let rep = 0; rep < reps; rep += 1) {
      const small = await ours(few);
      await weigh(small);
      const took = await inTurns(
        rep,
        () => ours(many),
        () => bare(many, `${rep}`),
      );
      await weigh(took.ours);
      found.ratios?.push(took.ours.seconds / took.bare.seconds);
      found.growth?.push(took.ours.seconds / many / (small.seconds / few));
      found.events?.push(await longestHistory(client, took.ours));
      pauses.push((await sample(client, took.ours)).flatMap((one) => one.pauses));
      barePauses.push((await siteOf(bareClient, `${took.bare.id}/0/0`, () => true)).pauses);
      say(
        `rollout ${rep + 1}/${reps}: ${many} sites ${took.ours.seconds.toFixed(1)} s, bare ${took.bare.seconds.toFixed(1)} s; ${few} sites ${small.seconds.toFixed(1)} s`,
      );
    }
    await worker.stop();
    const { ratios = [], growth = [], events = [] } = found;
    return [
      resultOf('rollout_ratio', ratios, 'x'),
      percentileOf('step_overhead_median_ms', pauses, 50, 'ms'),
      percentileOf('step_overhead_p99_ms', pauses, 99, 'ms'),
      percentileOf('bare_activity_overhead_median_ms', barePauses, 50, 'ms'),
      resultOf('time_per_site_against_small_fleet', growth, 'x'),
      resultOf('events_longest_run', events, 'events', { op: '<', target: 1_000 }),
      resultOf('worker_memory', memory, 'MB'),
      resultOf('worker_memory_held', held, 'MB'),
      resultOf('worker_memory_held_last_against_first', [(held.at(-1) ?? 0) / (held[0] ?? 0)], 'x', {
        op: '<=',
        target: 1.1,
      }),
    ];
  };
