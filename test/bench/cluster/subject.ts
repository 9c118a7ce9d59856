import { eventLateness } from '../clocks/event-lateness.ts';
import { type Measured, runParts, type Say } from '../part.ts';
import { cost } from './cost.ts';
import { fairness } from './fairness.ts';
import { withWorld } from './world.ts';

/** Lateness comes last, because its open tickets would slow the others down. */
export const clusterCases = { cost, fairness, lateness: eventLateness };

/** On the cluster of `npm run test:cluster`, without faults. */
export const cluster = (
  reps: number,
  say: Say,
  { tickets, cases }: { tickets: number; cases: string[] },
): Promise<Measured> => {
  const chosen = Object.entries(clusterCases).filter(([name]) => cases.includes(name));
  return withWorld(tickets, say, (world) => runParts(Object.fromEntries(chosen), world, reps, say));
};
