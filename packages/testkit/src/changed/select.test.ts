import { matchesGlob } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { expect, test } from 'vitest';
import { featuresIn, testFilesIn } from './repository.ts';
import { selectTests } from './select.ts';
import { layerTests } from './topics.ts';

const features = featuresIn(rootOf());
const tests = testFilesIn(rootOf()).map((file) => ({ ...file, ms: 1_000 }));
const pathsOf = (files) => files.map(({ path }) => path);
const select = (changed, budgetMs = Number.POSITIVE_INFINITY) =>
  selectTests([changed], tests, { features, budgetMs });

test.each([
  ['services/console/src/web/features/desk/ticket/page.tsx', 'test/e2e/journeys/console-desk.test.ts'],
  [
    'services/console/src/web/features/delivery/upgrade/page.tsx',
    'test/e2e/journeys/console-delivery.test.ts',
  ],
  ['services/console/src/web/app/router.tsx', 'test/e2e/journeys/console-screens.test.ts'],
  ['packages/store/src/desk/ticket/flush.ts', 'packages/store/src/desk/ticket/tickets.store.test.ts'],
  ['packages/store/src/desk/ticket/flush.ts', 'test/faults/ticket.test.ts'],
  ['workflows/definitions/src/delivery/wave/workflow.ts', 'workflows/worker/src/upgrade.flow.test.ts'],
  [
    'workflows/definitions/src/delivery/wave/workflow.ts',
    'workflows/worker/src/replay/upgrades/replay.slow.test.ts',
  ],
  ['test/e2e/console/forms.ts', 'test/e2e/journeys/console-desk.test.ts'],
  ['docs/operate/backup.md', 'packages/testkit/src/docs/links.test.ts'],
])('a change of %s runs %s', (changed, expected) => {
  expect(pathsOf(select(changed).chosen)).toContain(expected);
});

test('a page of the manual starts no server', () => {
  expect(pathsOf(select('docs/operate/backup.md').chosen).join()).not.toMatch(/\.(flow|store|server)\./);
});

test('the closest tests get the time, and the others are named', () => {
  const changed = 'packages/store/src/desk/ticket/flush.ts';
  const { chosen, leftOut } = select(changed, 2_000);
  expect(pathsOf(chosen)).toEqual([expect.stringContaining('/store/'), expect.stringContaining('/store/')]);
  expect([...chosen, ...leftOut]).toEqual(select(changed).chosen);
});

test('a changed test runs however long it takes', () => {
  expect(pathsOf(select('test/faults/ticket.test.ts', 1).chosen)).toEqual(['test/faults/ticket.test.ts']);
});

test('a file without a chosen test is reported', () => {
  expect(select('LICENSE').untested).toEqual(['LICENSE']);
  expect(select('packages/store/src/desk/ticket/flush.ts', 1).untested).toHaveLength(1);
});

test.each(Object.values(layerTests).flat())('%s names a test', (pattern) => {
  expect(tests.some(({ path }) => matchesGlob(path, pattern))).toBe(true);
});
