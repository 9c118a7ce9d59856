import { checkContract } from '@perennial/domain/contracts/contract/check';
import { standardContract } from '@perennial/domain/contracts/contract/standard';
import { expect, test } from 'vitest';
import { draftContract, feeWith, nextYearOf } from './renewal.ts';
import { costBenefit } from './value.ts';

const hour = 3_600_000;
const strict = { P1: { clocks: [{ name: 'response', target: '30m', hours: '24x7' }] } };

const draftOf = (over, scenario = {}, year?) => {
  const file = standardContract({
    customer: 'acme',
    customerName: 'Acme',
    from: '2026-04-01',
    timeZone: 'Asia/Shanghai',
  });
  const { contract, errors } = checkContract({
    ...file,
    annualFee: { currency: 'CNY', amount: 100 },
    ...over,
  });
  expect(errors).toBeUndefined();
  const reviewed = year ?? { from: contract.from, to: contract.to };
  return draftContract(
    contract,
    { year: reviewed, renewal: nextYearOf(contract, reviewed) },
    { scenario, fee: 110 },
  );
};

test('a renewal keeps the last stage, repeats dated obligations, and has the next term, id and fee', () => {
  const { file, errors } = draftOf({
    phases: [
      { name: 'early', from: '2026-04-01', to: '2026-06-30', modules: 'all', levels: strict },
      { name: 'core', from: '2026-07-01', to: '2027-03-31', modules: ['stock'], levels: strict },
    ],
    obligations: { schedule: { training: { dates: ['2026-05-10', '2027-02-01', '09-01'] } } },
  });
  expect(errors).toEqual([]);
  expect(file).toMatchObject({
    id: 'acme-2027',
    title: 'Acme: annual service contract 2027',
    from: '2027-04-01',
    to: '2028-03-31',
    annualFee: { amount: 110 },
    phases: [{ name: 'core', from: '2027-04-01', to: '2028-03-31' }],
    obligations: { schedule: { training: { dates: ['05-10', '02-01', '09-01'] } } },
  });
});

test('a scenario widens a stage, then scales, then sets single targets', () => {
  const phases = [{ name: 'core', from: '2026-04-01', to: '2026-06-30', modules: ['stock'], levels: strict }];
  const targets = [{ level: 'P3', clock: 'response', target: { ms: 8 * hour } }];
  const { file, errors } = draftOf({ phases }, { wholeSystem: 'core', targetPercent: 50, targets });
  const times = Object.values(file.levels).map(({ clocks }) =>
    clocks.map(({ name, target }) => `${name} ${target.ms / hour}`),
  );
  expect([errors, file.phases, times]).toEqual([
    [],
    undefined,
    [['response 0.25'], ['workaround 2'], ['resolution 12', 'response 8']],
  ]);
});

test('a year that is not the last amends the contract', () => {
  const { file } = draftOf({ to: '2029-03-31' }, {}, { from: '2026-04-01', to: '2027-03-31' });
  expect(file).toMatchObject({
    id: 'acme-2026',
    from: '2026-04-01',
    to: '2029-03-31',
    annualFee: { amount: 110 },
  });
  expect(draftOf({ to: '2026-09-30' }).file.id).toBe('acme-2026-10-01');
});

test('a fee change is exact', () => {
  expect([feeWith(9_007_199_254_740, 0.07), feeWith(999, -33.333)]).toEqual([9_013_504_294_218, 666]);
});

test('cost and benefit count excess downtime against the year, and invent no amount', () => {
  const facts = {
    fee: 73_000,
    credits: 500,
    priced: { worth: 2_500, billed: 500 },
    downtime: { allowedMs: hour, downMs: 3 * hour },
  };
  const own = { what: 'Audit', amount: 700, assumption: 'Two days saved' };
  expect(costBenefit(facts, { downtimeCostPerHour: 100, benefits: [own] })).toMatchObject({
    cost: 73_000,
    benefit: 2_500 - 200 + 700,
  });
  expect(
    costBenefit({ ...facts, priced: undefined }, { benefits: [] }).benefits.map(({ amount }) => amount),
  ).toEqual([undefined, undefined, undefined]);
});

test('a renewal moves the last year’s shares and the reminders', () => {
  const reminders = [{ on: '2028-02-01' }, { on: '2026-04-06', every: 'week' }, { on: '2026-05-01' }];
  const { file, errors } = draftOf(
    {
      to: '2028-03-31',
      paymentSchedule: [
        { on: '2026-04-01', percent: 100 },
        { on: '2027-04-15', percent: 90 },
        { on: '2028-04-30', percent: 10 },
      ],
      otherClauses: reminders.map((reminder, i) => ({ title: `${i}`, text: 'As agreed', reminder })),
    },
    {},
    { from: '2027-04-01', to: '2028-03-31' },
  );
  expect(errors).toEqual([]);
  expect(file.paymentSchedule).toEqual([
    { on: '2028-04-15', milliPct: 90_000 },
    { on: '2029-04-30', milliPct: 10_000 },
  ]);
  expect(file.otherClauses.map(({ reminder }) => reminder)).toEqual([
    { on: '2029-02-01' },
    { on: '2028-04-03', every: 'week' },
    undefined,
  ]);
});

test.each([
  ['QM-2026-001 2026 年度服务合同', '2027 年度服务合同'],
  ['甬江 YX2026007 2026 年度服务合同', '甬江 2027 年度服务合同'],
  ['Acme HT-001: annual service contract 2026', 'Acme: annual service contract 2027'],
  ['U8 ISO9001 维护（第12号）', 'U8 ISO9001 维护'],
  ['启明〔2026〕12号 2026年度', '2027年度'],
  ['HT20260401 2026-001 (2026)', '(2027)'],
  ['2026-2027 年度', '2027-2028 年度'],
  ['SQL Server 2019, FY2027', 'SQL Server 2019, FY2028'],
])('the renewal of %s is %s', (title, next) => {
  expect(draftOf({ title, titleZh: title }).file).toMatchObject({ title: next, titleZh: next });
});
