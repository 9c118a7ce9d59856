import { expect, test } from 'vitest';
import { thresholdFindings } from './thresholds.ts';

const table = (name: string, read: number, quarantined: number) => ({
  name,
  read,
  quarantined,
  written: read - quarantined,
  merged: 0,
});
const over = (...given: Parameters<typeof thresholdFindings>): string[] =>
  thresholdFindings(...given).map((finding) => finding.table ?? 'all');

test('by default 1 % of all rows pass, and one row more does not', () => {
  expect(over({}, [table('a', 100_000, 1_000), table('empty', 0, 0)])).toEqual([]);
  expect(thresholdFindings({}, [table('a', 100_000, 1_001)])).toMatchObject([
    { evidence: expect.stringContaining('1001 of 100000 rows (1.01 %); the plan allows 1 %') },
  ]);
});

test('a small table that loses most of its rows does not hide in the total', () => {
  const tables = [table('big', 1_000_000, 0), table('constructor', 100, 93)];
  expect(over({}, tables)).toEqual(['constructor']);
  expect(over({ quarantine: { tables: { big: 95 } } }, tables)).toEqual(['constructor']);
  expect(over({ quarantine: { tables: { constructor: 93 } } }, tables)).toEqual([]);
});

test('the plan sets both limits, and zero allows no row', () => {
  expect(over({ quarantine: { maxPercent: 30 } }, [table('a', 10, 3)])).toEqual([]);
  expect(over({ quarantine: { maxPercent: 0, maxTablePercent: 0 } }, [table('a', 1e9, 1)])).toEqual([
    'all',
    'a',
  ]);
});
