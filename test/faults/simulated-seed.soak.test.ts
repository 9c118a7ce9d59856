/** Drawn steps depend on timers and on which mail has arrived, so they differ from run to run. */
import { playSeed } from '@perennial/test-simulator/play';
import { openWorld } from '@perennial/test-simulator/world/open';
import { expect, onTestFinished, test } from 'vitest';

test('the checkers find nothing after drawn steps', { timeout: 900_000 }, async () => {
  const [faults, steps] = [[], []];
  const { world, close } = await openWorld((fault) => faults.push(fault));
  onTestFinished(close);
  const onStep = (step) => steps.push(step);
  await playSeed(world, { seed: 1, steps: 300, isOver: () => false, onStep, onReply: () => {} });
  expect(faults, `The steps were ${JSON.stringify(steps)}`).toEqual([]);
  expect([...world.outcomes.values()].filter((counts) => counts.has('ok')).length).toBeGreaterThan(20);
});
