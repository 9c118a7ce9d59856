import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { adjustFee } from './adjust.ts';
import type { FeeFormula } from './rules.ts';

const annual = { currency: 'CNY', amount: 120_000_000 };
const kept: FeeFormula['terms'][number] = {
  id: 'kept',
  metric: 'sla-attainment',
  bands: [{ from: 99, milliPct: 1_000 }, { milliPct: -3_000 }, { from: 95, milliPct: 0 }],
};
const attained = (value: number | null) => [{ metric: 'sla-attainment' as const, value }];

test.each([
  [100, 1_000, { from: 99 }],
  [99, 1_000, { from: 99 }],
  [98.999, 0, { from: 95, below: 99 }],
  [0, -3_000, { below: 95 }],
])('%d lies in the band that moves the fee by %d thousandths of a percent', (value, milliPct, band) => {
  const { steps } = adjustFee(annual, { terms: [kept] }, attained(value));
  expect(steps).toEqual([{ id: 'kept', milliPct, by: { metric: 'sla-attainment', value, ...band } }]);
});

test('what was not measured moves nothing, and an agreed share always counts', () => {
  const terms: FeeFormula['terms'] = [kept, { id: 'wages', name: 'Wages', milliPct: 2_500 }];
  expect(adjustFee(annual, { terms }, attained(null))).toEqual({
    annual,
    steps: [
      { id: 'kept', milliPct: 0, by: { metric: 'sla-attainment', value: null } },
      { id: 'wages', name: 'Wages', milliPct: 2_500 },
    ],
    sum: 2_500,
    limits: {},
    milliPct: 2_500,
    change: 3_000_000,
    next: 123_000_000,
  });
});

test('the sum stays within the limits, and the fee is exact to the minor unit', async () => {
  const share = fc.integer({ min: -100_000, max: 100_000 });
  await fc.assert(
    fc.property(
      fc.nat(10 ** 12),
      fc.array(share, { maxLength: 9 }),
      share,
      fc.nat(9_999),
      (amount, all, low, room) => {
        const [atLeast, atMost] = [{ milliPct: low }, { milliPct: low + room }];
        const terms = all.map((milliPct, i) => ({ id: `t${i}`, milliPct }));
        const got = adjustFee({ currency: 'CNY', amount }, { terms, atLeast, atMost }, []);
        expect(got.milliPct).toBe([low, got.sum, low + room].sort((a, b) => a - b)[1]);
        expect(got.next).toBe(amount + got.change);
        // Never more than a minor unit away from the exact share, and never beyond it.
        const rest = BigInt(amount) * BigInt(got.milliPct) - BigInt(got.change) * 100_000n;
        expect(rest < 100_000n && rest > -100_000n).toBe(true);
        expect(Math.abs(got.change) * 100_000 <= Math.abs(amount * got.milliPct) + 1).toBe(true);
      },
    ),
  );
});
