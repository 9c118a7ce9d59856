/**
 * One commit has one verdict: properties try the same cases in every run. `PROPERTY_SEED` tries others and
 * `PROPERTY_RUNS` more, wherever a test does not name its own.
 */
import * as fc from 'fast-check';
import { wholeNumber } from '../env.ts';

fc.configureGlobal({
  seed: wholeNumber('PROPERTY_SEED', 20_261_224),
  numRuns: wholeNumber('PROPERTY_RUNS', 100),
});
