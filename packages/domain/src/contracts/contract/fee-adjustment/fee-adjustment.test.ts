import { expect, test } from 'vitest';
import { diffContracts } from '../diff.ts';
import { accepted, aFile, faultsIn, remedyAt } from '../testing/files.ts';

const fee = { annualFee: { currency: 'CNY', amount: 120_000_000 } };
const bands = [{ percent: -2 }, { from: 95, percent: 0 }, { from: 99, percent: 1 }];
const term = (over: object = {}): object => ({ id: 'kept', metric: 'sla-attainment', bands, ...over });
const formula = (terms: object[], over: object = {}) => aFile({ ...fee, feeAdjustment: { terms, ...over } });
const at = '/feeAdjustment/terms/0';

test('shares are stored as whole thousandths, times as milliseconds, and what was stored may be written back', () => {
  const file = formula(
    [
      term(),
      { id: 'solved', metric: 'resolution-time', bands: [{ percent: 0.125 }, { from: '8h', percent: -1 }] },
      { id: 'wages', nameZh: '人工成本', percent: 2 },
    ],
    { atMost: { percent: 3 } },
  );
  const stored = accepted(file);
  expect(stored.feeAdjustment).toEqual({
    terms: [
      {
        id: 'kept',
        metric: 'sla-attainment',
        bands: [{ milliPct: -2_000 }, { from: 95, milliPct: 0 }, { from: 99, milliPct: 1_000 }],
      },
      {
        id: 'solved',
        metric: 'resolution-time',
        bands: [{ milliPct: 125 }, { fromMs: 28_800_000, milliPct: -1_000 }],
      },
      { id: 'wages', nameZh: '人工成本', milliPct: 2_000 },
    ],
    atMost: { milliPct: 3_000 },
  });
  expect(accepted(stored)).toEqual(stored);
});

test('a changed band is one row of what differs, in words', () => {
  const [old, now] = [bands, [...bands.slice(0, 2), { from: 98.5, percent: 1 }]].map((one) =>
    accepted(formula([term({ bands: one })])),
  );
  expect(old && now && diffContracts(old, now)).toEqual([
    {
      path: '/feeAdjustment/terms/kept/bands',
      old: ['below: -2 %', 'from 95: 0 %', 'from 99: 1 %'],
      new: ['below: -2 %', 'from 95: 0 %', 'from 98.5: 1 %'],
    },
  ]);
});

test.each([
  [term({ metric: 'mood' }), `${at}/metric invalid_value`],
  [term({ metric: 'service-credits' }), `${at}/metric invalid_value`],
  [term({ bands: undefined }), `${at}/bands missing`],
  [term({ metric: undefined }), `${at}/metric missing`],
  [term({ percent: 2 }), `${at}/percent either`],
  [{ id: 'wages' }, `${at}/percent missing`],
  [{ id: 'wages', percent: 1, milliPct: 1_000 }, `${at}/milliPct either`],
  [{ id: 'wages', percent: 0.0001 }, `${at}/percent decimals`],
  [{ id: 'wages', percent: 101 }, `${at}/percent too_big`],
  [term({ bands: [{ percent: 0 }, { from: 95 }] }), `${at}/bands/1/percent missing`],
  [term({ bands: bands.slice(1) }), `${at}/bands lowest`],
  [term({ bands: [...bands, { from: 95, percent: 3 }] }), `${at}/bands/3/from duplicate`],
  [term({ bands: [...bands, { percent: 3 }] }), `${at}/bands/3/from duplicate`],
  [term({ bands: [...bands, { from: '8h', percent: 3 }] }), `${at}/bands/3/from unit`],
  [term({ metric: 'backlog-age' }), `${at}/bands/1/from unit`, `${at}/bands/2/from unit`],
])('the term %j is refused', (one, ...faults) => {
  expect(faultsIn(formula([one]))).toEqual(faults);
});

test('a remedy is told: the unit of a time, the fee that is missing, limits in their order', () => {
  const slow = term({ metric: 'resolution-time', bands: [{ percent: 0 }, { from: 8, percent: -1 }] });
  expect(remedyAt(formula([slow]), `${at}/bands/1/from`)).toContain('8h');
  expect(faultsIn(aFile({ feeAdjustment: { terms: [term()] } }))).toEqual(['/feeAdjustment noFee']);
  expect(faultsIn(formula([term(), term()]))).toEqual(['/feeAdjustment/terms/1/id duplicate']);
  expect(faultsIn(formula([term()], { atLeast: { percent: 1 }, atMost: { percent: -1 } }))).toEqual([
    '/feeAdjustment/atMost order',
  ]);
});
