import { isWithin } from '../attainment/in-period.ts';

/** Whether what happened at an instant belongs to a report: in its period, and before the instant it is told up to. */
export const isTold = (
  { period, until }: { period: { from: number }; until: number },
  at: number | undefined,
): at is number => at !== undefined && isWithin(at, { from: period.from, to: until });
