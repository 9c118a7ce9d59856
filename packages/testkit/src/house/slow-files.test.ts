import { expect, test } from 'vitest';
import { slowFilesOf } from './slow-files.ts';

test('files over 15 s are slow, longest first, except a feature’s quickest on real servers', () => {
  const seconds = {
    'packages/store/src/a.store.test.ts': 16,
    'packages/store/src/b.store.test.ts': 15,
    'packages/features/src/survey/api.flow.test.ts': 20,
    'packages/features/src/survey/long.flow.test.ts': 40,
    'packages/features/src/survey/rules.test.ts': 1,
    'packages/operator/src/pack/bundle.slow.test.ts': 50,
    'test/e2e/journeys/desk.test.ts': 200,
  };
  const times = Object.entries(seconds).map(([path, s]) => [path, { setUpMs: 30_000, testMs: s * 1_000 }]);
  expect(slowFilesOf(Object.fromEntries(times))).toEqual([
    'packages/features/src/survey/long.flow.test.ts',
    'packages/store/src/a.store.test.ts',
  ]);
});
