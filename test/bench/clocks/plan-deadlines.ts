import type { Say } from '../part.ts';
import { timed } from '../ticket/load.ts';
import { type Deadline, openTicket, type Planned } from './tickets.ts';
import type { Desk } from './world.ts';

const lanes = 16;
const trial = 32;
/** What the last to be opened has left until the first deadline, at least. */
const spareMs = 5_000;

/** Every other one a warning, the rest breaches. */
export const deadlineAt = (first: number, everyMs: number, i: number): Deadline => ({
  kind: i % 2 === 0 ? 'clock-warning' : 'clock-breached',
  at: Math.round(first + i * everyMs),
});

/**
 * Opens `count` tickets whose deadlines come one every `everyMs`, all open before the first one comes.
 * @throws if opening takes three times as long as a trial with a few other tickets suggests.
 */
export const planDeadlines = async (
  world: Desk,
  { count, everyMs }: { count: number; everyMs: number },
  say: Say,
): Promise<{ planned: Planned[]; first: number; last: number }> => {
  const perTicketMs = ((await timed(trial, lanes, () => openTicket(world))) * 1_000) / trial;
  const first = Date.now() + spareMs + Math.round(perTicketMs * count * 3);
  const planned: Planned[] = [];
  const took = await timed(count, lanes, async (i) => {
    const deadline = deadlineAt(first, everyMs, i);
    planned.push({ ...deadline, no: await openTicket(world, deadline) });
  });
  if (Date.now() > first)
    throw new Error(`opening ${count} tickets took ${took.toFixed(0)} s, longer than expected: run it again`);
  say(`clocks: ${count} tickets with a deadline ahead opened in ${took.toFixed(0)} s`);
  return { planned, first, last: first + (count - 1) * everyMs };
};
