import { expect, test } from 'vitest';
import { resultText } from '../messages.ts';
import { judgeAvailability, judgeResponseTime } from './judge.ts';
import { judgeSlowQueries } from './slow-queries.ts';

const periodMs = 30 * 86_400_000;
const seenFor = (ms) => ({ availabilityPct: 100, responseMs: 80, periodMs, observedMs: ms, timedMs: ms });

test.each([judgeAvailability, judgeResponseTime])(
  '20 seconds of monitoring say nothing about a month (%#)',
  (judge) => {
    const [brief, long] = [20_000, 0.9 * periodMs].map((ms) => judge({}, seenFor(ms)));
    expect([brief.outcome, long.outcome]).toEqual(['inconclusive', 'passed']);
    expect(resultText(brief, 'en')).toBe('Too little of the period has data · Measured for 20 s of 30 d');
    expect(resultText(long, 'zh-CN')).toContain('实际监测 27 天');
  },
);

test.each([
  [
    'has become slow',
    [100_000, 1e6],
    [100_100, 1.3e6],
    { outcome: 'failed', value: 3_000, date: '2026-01-01' },
  ],
  [
    'has been tuned',
    [100, 500_000],
    [200, 501_000],
    { outcome: 'passed', value: 10, evidence: ['10 ms · SELECT * FROM lot'] },
  ],
  ['takes no time', [100, 0], [200, 0], { outcome: 'passed', evidence: [] }],
  ['was reset', [100, 1_000], [10, 20_000], { outcome: 'failed', value: 2_000 }],
  ['has not run', [100, 1_000], [100, 1_000], { outcome: 'inconclusive', note: 'noStatements' }],
])('a statement that %s since the last check', (_, then, now, verdict) => {
  const judge = ([calls, total], date, before?) =>
    judgeSlowQueries(
      { max: 1_000 },
      { outcome: 'ok', rows: [[total / calls, 'SELECT * FROM lot', 7, calls, total].map(String)] },
      date,
      before,
    );
  expect(judge(now, '2026-02-01', judge(then, '2026-01-01').counters)).toMatchObject(verdict);
});

test('a database that records no statements is inconclusive, with the setting to change', () => {
  const verdict = judgeSlowQueries({ max: 1_000 }, { outcome: 'ok', rows: [] }, '2026-01-01');
  expect(verdict.outcome).toBe('inconclusive');
  expect(resultText(verdict, 'zh-CN')).toMatch(/执行 5 次以上.*performance_schema = ON/);
});
