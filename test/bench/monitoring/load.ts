/** The scheduler under load: lateness, memory, the cost to tickets, and the time from a failure to its ticket. */

import { setTimeout as wait } from 'node:timers/promises';
import { nextRun } from '@perennial/features/prevention/monitor/rules/schedule';
import { openAt } from '@perennial/store/testing/open-at';
import { median, percentile, percentileOf, resultOf } from '@perennial/testkit/bench/statistics';
import { bundleWorkflows } from '@perennial/worker/bundle';
import type { Part } from '../part.ts';
import { post } from '../ticket/tickets.ts';
import { cpuMs, residentMb } from '../usage.ts';
import { addSite, type Fleet, monitorsPerSite, openFleet, scope } from './fleet.ts';

export type Size = { few: number; sites: number; everyMs: number };

const usageOf = ({ stack }: Fleet) => {
  const { worker } = stack.pids();
  return { megabytes: residentMb(worker), cpuMs: cpuMs(worker) };
};

/** The median milliseconds of opening a ticket, two a second. */
const ticketLatency = async (fleet: Fleet, count: number): Promise<number> => {
  const times: number[] = [];
  while (times.length < count) {
    const began = performance.now();
    await post(fleet, 'beside monitors');
    times.push(performance.now() - began);
    await wait(400 + ((times.length * 37) % 200));
  }
  return median(times);
};

/** Watches one whole interval. A monitor without a result in it counts as a whole interval late. */
const watch = async (fleet: Fleet, sites: readonly string[], everyMs: number) => {
  const [from, before] = [Date.now(), usageOf(fleet)];
  let megabytes = 0;
  for (; Date.now() < from + everyMs + 3_000; await wait(500))
    megabytes = Math.max(megabytes, usageOf(fleet).megabytes);
  const cpu = (100 * (usageOf(fleet).cpuMs - before.cpuMs)) / (Date.now() - from);
  const lateness: number[] = [];
  for (const monitor of await fleet.store.monitors.list(scope.tenant, sites)) {
    const dueAt = nextRun(monitor, from);
    const [sample] = await fleet.store.monitors.samples(monitor, { from: dueAt, to: dueAt + everyMs });
    if (sample && sample.verdict !== 'up')
      throw new Error(`${monitor.site}/${monitor.id} was ${sample.verdict}`);
    lateness.push((sample ? sample.at - dueAt : everyMs) / 1_000);
  }
  return { lateness, megabytes, cpu };
};

/** From the site's answer to the deciding probe until the ticket is stored. The monitor depends on one that works. */
const failureToTicket = async ({ store, url, failedAt }: Fleet, site: string): Promise<number> => {
  failedAt.set(`/${site}`, Number.NaN);
  const probe = (path: string) => ({ how: 'http', url: `site:/${path}` });
  await addSite(store, site, url, [
    { probe: probe('health') },
    { probe: probe(site), failAfter: 1, dependsOn: ['m0'], everyMs: 86_400_000 },
  ]);
  for (const deadline = Date.now() + 60_000; (await openAt(store, scope, site)).length === 0; await wait(20))
    if (Date.now() > deadline) throw new Error(`${site} got no ticket`);
  return (performance.now() - (failedAt.get(`/${site}`) ?? Number.NaN)) / 1_000;
};

export const underLoad: Part<Size> = async ({ few, sites: all, everyMs }, reps, say) => {
  // An installed worker gets its workflows prebuilt. One that has to build them holds about 300 MB more for a while.
  await bundleWorkflows();
  await using fleet = await openFleet(['intake', 'worker']);
  const monitors = Array.from({ length: monitorsPerSite }, (_, i) => ({
    everyMs,
    probe:
      i % 4 === 3 ? { how: 'tcp', host: 'site', port: fleet.port } : { how: 'http', url: `site:/page/${i}` },
  }));
  const sites: string[] = [];
  const growTo = async (count: number): Promise<void> => {
    for (; sites.length < count; sites.push(`site-${sites.length}`))
      await addSite(fleet.store, `site-${sites.length}`, fleet.url, monitors);
    // Each monitor runs once when it is saved.
    await wait(everyMs / 4);
  };
  const posts = Math.ceil(everyMs / 1_500);
  await ticketLatency(fleet, posts / 2);
  const idle = await ticketLatency(fleet, posts);
  const before = usageOf(fleet).megabytes;
  await growTo(few);
  const small = await watch(fleet, sites, everyMs);
  say(`${few} sites: p99 ${percentile(small.lateness, 99)} s late, ${small.megabytes.toFixed(0)} MB`);
  await growTo(all);
  const runs = [];
  for (let rep = 1; rep <= reps; rep += 1) {
    runs.push({ ...(await watch(fleet, sites, everyMs)), latency: await ticketLatency(fleet, posts) });
    say(`${all} sites: ${rep} of ${reps}`);
  }
  const toTicket: number[] = [];
  for (let i = 0; i < 10; i += 1) toTicket.push(await failureToTicket(fleet, `failing-${i}`));
  return [
    percentileOf(
      'monitor_lateness_p99',
      runs.map((run) => run.lateness),
      99,
      's',
      { op: '<=', target: 2 },
    ),
    percentileOf(`monitor_lateness_p99_${few}_sites`, [small.lateness], 99, 's'),
    resultOf(
      'monitor_worker_memory',
      runs.map((run) => run.megabytes),
      'MB',
      { op: '<', target: 400 },
    ),
    resultOf('monitor_worker_memory_0_sites', [before], 'MB'),
    resultOf(`monitor_worker_memory_${few}_sites`, [small.megabytes], 'MB'),
    resultOf(
      'monitor_worker_cpu',
      runs.map((run) => run.cpu),
      '%',
    ),
    resultOf(`monitor_worker_cpu_${few}_sites`, [small.cpu], '%'),
    resultOf(
      'monitor_ticket_latency_ratio',
      runs.map((run) => run.latency / idle),
      'x',
      { op: '<=', target: 1.2 },
    ),
    resultOf('failure_to_ticket_max', [Math.max(...toTicket)], 's', { op: '<=', target: 5 }),
  ];
};
