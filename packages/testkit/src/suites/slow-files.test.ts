import { expect, test } from 'vitest';
import { slowFilesOf } from './slow-files.ts';

const seconds = {
  'packages/store/src/a.store.test.ts': 31,
  'packages/store/src/b.store.test.ts': 30,
  'packages/features/src/quality/survey/api.flow.test.ts': 40,
  'packages/features/src/quality/survey/long.flow.test.ts': 60,
  'packages/features/src/quality/survey/rules.test.ts': 1,
  'packages/operator/src/pack/bundle.slow.test.ts': 2,
  'test/e2e/journeys/desk.test.ts': 836,
};

const slowFilesAt = (slowdown) => {
  const times = Object.entries(seconds).map(([path, s]) => [
    path,
    { setUpMs: 30_000, testMs: s * slowdown * 1_000 },
  ]);
  return slowFilesOf(Object.fromEntries(times));
};

test('npm test keeps each feature’s quickest file on real servers, and the shortest files that fit', () => {
  expect([...slowFilesAt(1)]).toEqual([
    ['test/e2e/journeys/desk.test.ts', 836],
    ['packages/features/src/quality/survey/long.flow.test.ts', 60],
    ['packages/store/src/a.store.test.ts', 31],
    ['packages/operator/src/pack/bundle.slow.test.ts', 2],
  ]);
});

test('a slower machine lists the same files', () => {
  expect([...slowFilesAt(3).keys()]).toEqual([...slowFilesAt(1).keys()]);
});
