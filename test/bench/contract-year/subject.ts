import { type Measured, runParts, type Say } from '../part.ts';
import { annualReport } from './annual.ts';
import { dashboard } from './dashboard.ts';
import { histories, portfolio } from './years.ts';

/** Each part starts what it needs. */
export const contractYear = (
  reps: number,
  say: Say,
  sizes: { years: number; tickets: number },
): Promise<Measured> => runParts({ portfolio, histories, dashboard, annualReport }, sizes, reps, say);
