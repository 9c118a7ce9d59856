import { fairness } from '../clocks/fairness.ts';
import { chosen, type Measured, runParts, type Say } from '../part.ts';
import { cost } from './cost.ts';
import { lateness } from './lateness.ts';
import { withWorld } from './world.ts';

/** Lateness comes last, because its open tickets would slow the others down. */
export const clusterCases = { cost, fairness, lateness };

/** On the cluster of `npm run test:cluster`, without faults. */
export const cluster = (
  reps: number,
  say: Say,
  { tickets, cases }: { tickets: number; cases: string[] },
): Promise<Measured> => {
  return withWorld(tickets, say, (world) => runParts(chosen(clusterCases, cases), world, reps, say));
};
