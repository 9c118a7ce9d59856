import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { rowsOfNext } from './chunk-size.ts';

const recent = (read: number, tookMs: number, largest = read) => ({ read, tookMs, largest });

test('a table nobody knows begins small, then chunks take the time they aim at', () => {
  expect(rowsOfNext(recent(0, 0), {})).toBe(2_000);
  expect(rowsOfNext(recent(20_000, 3_000), {})).toBe(10_000);
  expect(rowsOfNext(recent(20_000, 3_000), { targetMs: 300 })).toBe(2_000);
});

test('one fast chunk makes the next four times as large at most, and none is larger than it may be', () => {
  expect(rowsOfNext(recent(2_000, 1), {})).toBe(8_000);
  expect(rowsOfNext(recent(40_000, 10), {})).toBe(20_000);
  expect(rowsOfNext(recent(40_000, 10), { rows: 30 })).toBe(30);
  expect(rowsOfNext(recent(0, 0), { rows: 30 })).toBe(30);
});

test('whatever was measured, there is a row in it, and never more than allowed', async () => {
  const n = fc.integer({ min: 0, max: 10_000_000 });
  const positive = fc.integer({ min: 1, max: 1_000_000 });
  await fc.assert(
    fc.property(n, n, positive, positive, (read, tookMs, rows, targetMs) => {
      const next = rowsOfNext(recent(read, tookMs), { rows, targetMs });
      expect(Number.isInteger(next) && next >= 1 && next <= rows).toBe(true);
    }),
  );
});
