/** One short run of the simulator. `npm run simulate` makes long ones. */
import { playSeed } from '@perennial/test-simulator/play';
import { openWorld } from '@perennial/test-simulator/world/open';
import { expect, onTestFinished, test } from 'vitest';

test('the checkers find nothing in the first steps of a fixed seed', { timeout: 600_000 }, async () => {
  const [faults, steps] = [[], []];
  const { world, stack } = await openWorld((fault) => faults.push(fault));
  onTestFinished(() => stack.stop());
  const onStep = (step) => steps.push(step);
  await playSeed(world, { seed: 1, steps: 100, isOver: () => false, onStep, onReply: () => {} });
  expect(faults, `The steps were ${JSON.stringify(steps)}`).toEqual([]);
  expect([...world.outcomes.values()].filter((counts) => counts.has('ok')).length).toBeGreaterThan(20);
});
