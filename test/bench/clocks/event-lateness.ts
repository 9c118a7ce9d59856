import { setTimeout as wait } from 'node:timers/promises';
import { percentile, percentileOf, type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part, Say } from '../part.ts';
import { untilWorkedOff } from './backlog.ts';
import { planDeadlines } from './plan-deadlines.ts';
import { tally } from './tally.ts';
import { openQuiet } from './tickets.ts';
import type { Desk } from './world.ts';

/** Deadlines per second. 100,000 tickets with a warning and a breach each within a day make about two. */
const rates = [2, 10];
const mostDeadlines = 300;
/** How many of the tickets without a deadline are checked for events that they should not have. */
const mostQuietRead = 2_000;
const patienceMs = 120_000;

const latenessAt = async (world: Desk, perSecond: number, quiet: string[], say: Say): Promise<Result[]> => {
  await untilWorkedOff(world, say);
  const plan = { count: Math.min(mostDeadlines, quiet.length), everyMs: 1_000 / perSecond };
  const { planned, last } = await planDeadlines(world, plan, say);
  await wait(Math.max(0, last + 2_000 - Date.now()));
  const { lateMs, lost, doubled, misstamped } = await tally(
    world,
    planned,
    quiet.slice(0, mostQuietRead),
    patienceMs,
  );
  const rate = `at_${perSecond}_per_s`;
  say(
    `clocks: ${perSecond} per second, p50 ${percentile(lateMs, 50)} ms, max ${Math.max(...lateMs)} ms late`,
  );
  return [
    percentileOf(`lateness_p99_${rate}`, [lateMs], 99, 'ms', { op: '<=', target: 1_000 }),
    ...Object.entries({ lost, doubled, misstamped }).map(([name, count]) =>
      resultOf(`${name}_${rate}`, [count], 'events', { op: '<=', target: 0 }),
    ),
  ];
};

/** How late warnings and breaches come among the `quiet` tickets, and whether each comes once. */
export const latenessAmong = async (world: Desk, quiet: string[], say: Say): Promise<Result[]> => {
  const results = [resultOf('open_tickets', [quiet.length], 'tickets')];
  for (const perSecond of rates) results.push(...(await latenessAt(world, perSecond, quiet, say)));
  return results;
};

/** Runs once, whatever the repetitions, because opening the tickets takes minutes. */
export const eventLateness: Part<Desk & { tickets: number }> = async (world, _reps, say) =>
  latenessAmong(world, await openQuiet(world, world.tickets, say), say);
