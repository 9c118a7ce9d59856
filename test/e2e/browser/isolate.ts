import { afterEach, beforeEach, expect } from 'vitest';
import type { Visits } from './visits.ts';

/** Gives each test new desks. A script error on any page fails the test. */
export const isolateTests = (its: () => { visits: Visits; faults: string[] }): void => {
  // Not after the test, whose failure needs its pages.
  beforeEach(() => its().visits.clear());
  // Soft, so that the hook that saves the evidence still runs.
  afterEach(() => expect.soft(its().faults.splice(0)).toEqual([]));
};
