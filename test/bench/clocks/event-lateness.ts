/** How late warnings and breaches come among many open tickets, and whether each comes once. */
import { setTimeout as wait } from 'node:timers/promises';
import { percentile, percentileOf, type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part, Say } from '../part.ts';
import { openDormant, openRunning } from './bulk-tickets.ts';
import { deadlineAt } from './plan-deadlines.ts';
import { tally } from './tally.ts';
import type { Planned } from './tickets.ts';
import type { Desk } from './world.ts';

type World = Desk & { tickets: number };

/** Deadlines per second. 100,000 tickets with a warning and a breach each within a day make about two. */
const rates = [2, 10];
/** As many as two workers cache. */
const cached = 4_000;
/** The rest before the deadlines of each rate. */
const restMs = 30_000;
const patienceMs = 120_000;

type Opened = { quiet: string[]; dormant: number; series: { perSecond: number; planned: Planned[] }[] };

/**
 * Opens dormant tickets, those with a deadline, and then quiet ones until the first deadline is near. The last push the
 * others out of the workers' caches, as the time before a real deadline does.
 */
export const openTickets = async (world: World, say: Say): Promise<Opened> => {
  const [count, later] = [Math.min(300, world.tickets), Math.min(cached, world.tickets)];
  const dormant = Math.max(0, world.tickets - later);
  for (let open = 0; open < dormant; open += 1_000) {
    await openDormant(world, Math.min(1_000, dormant - open));
    say(`clocks: ${Math.min(open + 1_000, dormant)} of ${dormant} dormant tickets are open`);
  }
  const began = Date.now();
  const quiet = await openRunning(world, Array(count));
  const perTicketMs = (Date.now() - began) / count;
  const openUntil = Date.now() + 1.2 * perTicketMs * (rates.length * count + later);
  const series: Opened['series'] = [];
  for (const perSecond of rates) {
    const first = (series.at(-1)?.planned.at(-1)?.at ?? openUntil) + restMs;
    const deadlines = Array.from({ length: count }, (_, i) => deadlineAt(first, 1_000 / perSecond, i));
    const numbers = await openRunning(world, deadlines);
    series.push({ perSecond, planned: deadlines.map((one, i) => ({ ...one, no: numbers[i] ?? '' })) });
  }
  if (Date.now() > openUntil) throw new Error('opening the tickets took longer than expected: run it again');
  while (Date.now() < openUntil) quiet.push(...(await openRunning(world, Array(Math.min(100, count)))));
  say(`clocks: ${quiet.length - count} tickets were opened after those with a deadline`);
  return { quiet, dormant, series };
};

export const latenessOf = async (world: Desk, opened: Opened, say: Say): Promise<Result[]> => {
  const { quiet, dormant, series } = opened;
  const all = series.flatMap(({ planned }) => planned);
  // Reading the results any earlier would slow the last deadlines down.
  await wait(Math.max(...all.map(({ at }) => at)) + restMs - Date.now());
  const results = [resultOf('open_tickets', [dormant + quiet.length + all.length], 'tickets')];
  const { doubled: unplanned } = await tally(world, [], quiet, patienceMs);
  results.push(resultOf('events_of_quiet_tickets', [unplanned], 'events', { op: '<=', target: 0 }));
  for (const { perSecond, planned } of series) {
    const { lateMs, lost, doubled, misstamped } = await tally(world, planned, [], patienceMs);
    const rate = `at_${perSecond}_per_s`;
    say(
      `clocks: ${perSecond} per second, p50 ${percentile(lateMs, 50)} ms, max ${Math.max(...lateMs)} ms late`,
    );
    results.push(
      percentileOf(`lateness_p99_${rate}`, [lateMs], 99, 'ms', { op: '<=', target: 1_000 }),
      ...Object.entries({ lost, doubled, misstamped }).map(([name, events]) =>
        resultOf(`${name}_${rate}`, [events], 'events', { op: '<=', target: 0 }),
      ),
    );
  }
  return results;
};

/** Runs once, whatever the repetitions, because opening the tickets takes minutes. */
export const eventLateness: Part<World> = async (world, _reps, say) =>
  latenessOf(world, await openTickets(world, say), say);
