import { expect, test } from 'vitest';
import { periodText } from './period.ts';

test.each([
  ['2026', '2026 年'],
  ['2026-11', '2026 年 11 月'],
  ['2026-Q3-c2', '2026 年第 3 季度（第 2 次更正）'],
  ['2026-02-15..2026-05-14', '2026-02-15 至 2026-05-14'],
  ['T-1001', 'T-1001'],
])('%s reads as %s', (name, text) => {
  expect(periodText(name, 'zh-CN')).toBe(text);
});
