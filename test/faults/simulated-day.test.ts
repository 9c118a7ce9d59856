/** Replays a stored day and the known leaks, so that every run takes the same steps. `npm run simulate` draws new ones. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { roundOfChecks } from '@perennial/test-simulator/checks/round';
import { replay } from '@perennial/test-simulator/play';
import { readSteps } from '@perennial/test-simulator/steps';
import { openWorld } from '@perennial/test-simulator/world/open';
import { expect, onTestFinished, test } from 'vitest';

const folder = join(import.meta.dirname, '../simulator');
const lists = ['day.json', ...globSync('cases/leaks/*.json', { cwd: folder }).sort()];

test('the checkers find nothing after a stored day', { timeout: 600_000 }, async () => {
  const faults = [];
  const { world, close } = await openWorld((fault) => faults.push(fault));
  onTestFinished(close);
  for (const list of lists) {
    const steps = readSteps(join(folder, list));
    expect(await replay(world, steps), list).toEqual(steps.map(({ status }) => status));
  }
  await roundOfChecks(world)();
  expect(faults).toEqual([]);
  // A reader who got nothing would find nothing.
  expect(world.webhookCalls.length).toBeGreaterThan(0);
  expect(world.vendors[0].people.filter(({ sites, token }) => sites && token)).toHaveLength(1);
});
