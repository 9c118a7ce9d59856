import { expect, test } from 'vitest';
import { hasUnearnedRise } from './unearned.ts';

const measured = { by: { metric: 'sla-attainment' }, milliPct: 3_000 };

test.each([
  [measured, 1, true],
  [measured, 95, false],
  [{ ...measured, milliPct: -3_000 }, 1, false],
  [{ milliPct: 3_000 }, 1, false],
])('the step %j, with records of %i days in 100', async (step, days, expected) => {
  const report = {
    year: { from: '2026-01-01', to: '2026-12-31' },
    renewal: { feeAdjustment: { steps: [step] } },
  };
  const store = {
    contracts: { get: async () => ({ timeZone: 'Asia/Shanghai' }) },
    openings: { unmeasured: async () => ({ coverage: { of: 'time', measured: days, whole: 100 } }) },
  };
  expect(await hasUnearnedRise(store, {}, { text: JSON.stringify(report) })).toBe(expected);
});
