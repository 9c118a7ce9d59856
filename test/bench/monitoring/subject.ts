import { type Measured, runParts, type Say } from '../part.ts';
import { forecasts } from './forecast.ts';
import { underLoad } from './load.ts';
import { aYear } from './year.ts';

export const monitoring = (reps: number, say: Say): Promise<Measured> =>
  runParts({ underLoad, aYear, forecasts }, { few: 20, sites: 200, everyMs: 60_000 }, reps, say);
