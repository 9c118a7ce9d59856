import { fairness } from '../clocks/fairness.ts';
import { chosen, type Measured, type Part, runParts, type Say } from '../part.ts';
import { bundleSize } from './bundle-size.ts';
import { cost } from './cost.ts';
import { evidence } from './evidence.ts';
import { growth } from './growth.ts';
import { intakeRates } from './intake-rates.ts';
import { lifecycle } from './lifecycle.ts';
import { operationCounts } from './operations.ts';
import { previewLatency } from './preview.ts';
import { projectionLag } from './projection-lag.ts';
import { timerLateness } from './timer-lateness.ts';
import { startWorld, type World } from './world.ts';

/** The last two leave many tickets open, which would slow the others down. */
export const ticketCases = (against?: string): Record<string, Part<World>> => ({
  bundle: bundleSize,
  preview: previewLatency,
  cost: cost(against),
  operations: operationCounts(against),
  growth,
  intake: intakeRates,
  lifecycle,
  projection: projectionLag,
  evidence,
  fairness: (world, reps, say) => fairness({ ...world, intakeFor: () => world.intake }, reps, say),
  timers: timerLateness,
});

/** The figures of the ticket flow, on a private local stack. */
export const ticket = async (
  reps: number,
  say: Say,
  { cases, against }: { cases: string[]; against?: string },
): Promise<Measured> => {
  const world = await startWorld();
  try {
    return await runParts(chosen(ticketCases(against), cases), world, reps, say);
  } finally {
    await world.stop();
  }
};
