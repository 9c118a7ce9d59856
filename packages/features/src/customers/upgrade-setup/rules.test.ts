import { expect, test } from 'vitest';
import { summarizeTest } from './rules.ts';

test('a database that cannot be read fails the set-up, and a script that awaits its signature does not', () => {
  const unread = { id: 'sameDatabase', outcome: 'notTried' };
  expect(
    summarizeTest([
      { id: 'target', outcome: 'passed' },
      { id: 'upgrade/version', outcome: 'notTried' },
      unread,
    ]),
  ).toEqual({
    counts: { passed: 1, failed: 1, notTried: 1 },
    problems: [unread],
    hasUncovered: false,
  });
});
