import { expect, test } from 'vitest';
import { firstPage } from './rules.ts';

test.for([1, 7, 100, 1_000])('a page of %i has the earliest items, and the counts are of all', (limit) => {
  // 37 and 500 share no factor, so this shuffles 0 to 499.
  const all = Array.from({ length: 500 }, (_, i) => (i * 37 + 11) % 500).map((dueAt) => ({
    key: `${dueAt}`,
    action: 'handle',
    dueAt,
    urgency: dueAt < 20 ? 'urgent' : 'later',
    snoozedUntil: dueAt % 2 === 1 ? 1 : undefined,
  }));
  const { items, ...counts } = firstPage(all, 'mine', limit);
  expect(items.map(({ dueAt }) => dueAt)).toEqual(
    Array.from({ length: Math.min(limit, 250) }, (_, i) => 2 * i),
  );
  expect(counts).toEqual({ total: 250, urgent: 10, snoozed: 250 });
  expect(firstPage(all, 'snoozed', limit).items[0].dueAt).toBe(1);
});
