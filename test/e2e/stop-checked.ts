/** Ends a journey with those of the simulator's checkers that need no markers. */
import { journeyFaults } from '@perennial/test-simulator/checks/journey';
import type { TestStack } from '@perennial/testkit/stack/start';
import { expect } from 'vitest';

/** For the hook that calls `stopChecked`. */
export const checkedStopMs = 300_000;

/** `leadKey` is an API key with the role `lead`. It is the demo's by default, and figures are compared only with one and the reporting service. */
export const stopChecked = async (stack: TestStack | undefined, leadKey = stack?.ready.keys?.lead) => {
  if (!stack) return;
  try {
    expect(await journeyFaults(stack, stack.pids().reporting ? leadKey : undefined)).toEqual([]);
  } finally {
    await stack.stop();
  }
};
