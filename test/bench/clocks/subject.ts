import { chosen, type Measured, runParts, type Say } from '../part.ts';
import { closingTime } from './closing-time.ts';
import { engineRate } from './engine-rate.ts';
import { engineVsNaive } from './engine-vs-naive.ts';
import { eventLateness } from './event-lateness.ts';
import { recovery } from './recovery.ts';
import { retarget } from './retarget.ts';
import { tenYears } from './ten-years.ts';
import { watchdogCost } from './watchdog-cost.ts';
import { type Sizes, startWorld } from './world.ts';

const engineParts = { 'ten-years': tenYears, 'engine-rate': engineRate, 'engine-vs-naive': engineVsNaive };
const flowParts = {
  retarget,
  'lateness': eventLateness,
  recovery,
  'closing-time': closingTime,
  'watchdog': watchdogCost,
};
export const clocksCases = { ...engineParts, ...flowParts };

/** The engine by itself first, while nothing else runs; then clocks among many open tickets on a private stack. */
export const clocks = async (
  reps: number,
  say: Say,
  sizes: Sizes & { cases: string[] },
): Promise<Measured> => {
  const engine = await runParts(chosen(engineParts, sizes.cases), undefined, reps, say);
  const world = await startWorld(sizes);
  try {
    const flow = await runParts(chosen(flowParts, sizes.cases), world, reps, say);
    return {
      results: [...engine.results, ...flow.results],
      failed: [...engine.failed, ...flow.failed],
    };
  } finally {
    await world.stop();
  }
};
