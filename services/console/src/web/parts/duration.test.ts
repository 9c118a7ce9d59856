import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import { formatDuration } from './duration.ts';

test.each([
  [999, '0 s', '0 秒'],
  [59_999, '59 s', '59 秒'],
  [60_000, '1 min', '1 分钟'],
  [3_599_999, '59 min', '59 分钟'],
  [3_600_000, '1 h', '1 小时'],
  [86_399_999, '23 h 59 min', '23 小时 59 分钟'],
  [86_400_000, '1 d', '1 天'],
  [90_000_000, '1 d 1 h', '1 天 1 小时'],
  [-61_000, '1 min', '1 分钟'],
])('%i ms are %s, never rounded up', async (ms, en, zh) => {
  expect(formatDuration(ms, await loadConsoleMessages('en'))).toBe(en);
  expect(formatDuration(ms, await loadConsoleMessages('zh-CN'))).toBe(zh);
});
