import type { YearSeed } from './past.ts';

/** What was delivered to Acme in the first contract year. They run in this order, each once. */
export const yearSeeds: Record<string, YearSeed> = {
  // One line for each feature.
};
