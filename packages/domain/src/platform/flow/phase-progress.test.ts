import { expect, test } from 'vitest';
import { phaseProgress } from './phase-progress.ts';

const startedAt = Date.parse('2026-01-10T02:00:00+08:00');
const markedLate = { phase: 'notice', startedAt, pausedMs: 0, warnedAt: startedAt, lateAt: startedAt };

test('a phase without planned time is not late, even if an earlier release marked it', () => {
  expect(phaseProgress({ ...markedLate, plannedMs: 0 }, undefined, startedAt + 1).lateness).toBe('in-time');
  expect(phaseProgress({ ...markedLate, plannedMs: 1 }, undefined, startedAt + 1).lateness).toBe('late');
});
