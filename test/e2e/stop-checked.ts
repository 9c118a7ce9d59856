/** Ends a journey with those of the simulator's checkers that need no markers. */
import { journeyFaults } from '@perennial/test-simulator/checks/journey';
import type { TestStack } from '@perennial/testkit/stack/start';
import { expect } from 'vitest';

/** For the hook that calls `stopChecked`. */
export const checkedStopMs = 300_000;

/** `leadKey` is an API key with the role `lead`, and the demo's by default. Figures are compared only with one. */
export const stopChecked = async (stack: TestStack | undefined, leadKey = stack?.ready.keys?.lead) => {
  if (!stack) return;
  try {
    expect(await journeyFaults(stack, leadKey)).toEqual([]);
  } finally {
    await stack.stop();
  }
};

/** For a stack without the reporting service, which has the figures. */
export const stopCheckedWithoutFigures = (stack: TestStack | undefined) => stopChecked(stack, '');
