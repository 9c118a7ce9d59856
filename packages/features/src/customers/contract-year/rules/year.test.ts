import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { aContract, aFile, allServices, faultsIn } from '@perennial/domain/contracts/contract/testing/files';
import { currentYearIds, yearsOf } from '@perennial/domain/contracts/contract/years';
import { obligationKinds } from '@perennial/domain/contracts/obligation/rules';
import { instantOn } from '@perennial/domain/time/dates';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { defaultPlan } from '../../../prevention/health-check/rules/checklist.ts';
import { advanceYear, summaryOf } from './advance.ts';
import { noticePolicyOf, planYear } from './plan.ts';

const timeZone = 'Asia/Shanghai';
const term = { from: '2026-01-01', to: '2026-12-31', timeZone };
const on = (date, hour = 12) => instantOn(timeZone, date, hour);

const only = (schedule, more = {}) => ({
  schedule: { ...Object.fromEntries(obligationKinds.map((kind) => [kind, { every: 'never' }])), ...schedule },
  ...more,
});

const dues = (over, kind, input = {}, index = 0) => {
  const contract = aContract({ ...term, ...over });
  return planYear({ contract, year: yearsOf(contract)[index], ...input })
    .filter((one) => one.kind === kind)
    .map(({ dueOn, observed, site }) => [site, dueOn, observed && 'observed'].filter(Boolean).join(' '));
};

const piece = (id, kind, date, more = {}) => ({ id, kind, at: on(date), ...more });

/** The first year of a contract, which `at` advances. */
const aYear = (over, input = {}) => {
  let year = { ...term, obligations: [], openedAt: 0, summary: summaryOf([]) };
  const world = {
    over,
    input,
    evidence: [],
    sent: [],
    nextAt: undefined,
    at(now) {
      const contract = aContract({ ...term, ...world.over });
      const [range] = yearsOf(contract);
      const obligations = planYear({ contract, year: range, ...world.input });
      const plan = {
        range,
        obligations,
        version: 1,
        timeZone: contract.timeZone,
        notices: noticePolicyOf(contract),
      };
      const advanced = advanceYear(
        year,
        plan,
        world.evidence.filter(({ at }) => at <= now),
        now,
      );
      ({ year, nextAt: world.nextAt } = advanced);
      world.sent.push(...advanced.notices.map(({ kind, obligation }) => `${kind} ${obligation.id}`));
      return year;
    },
    on: (date) =>
      world.at(on(date)).obligations.map(({ dueOn, state, late }) => `${dueOn} ${late ? 'late' : state}`),
  };
  return world;
};

describe('the years of a term', () => {
  const ranges = (from, to) =>
    yearsOf({ id: 'c', from, to, timeZone }).map((one) => `${one.id} ${one.from} ${one.to}`);

  test('start on its anniversaries, also from 29 February', () => {
    expect(ranges('2026-03-15', '2027-06-30')).toEqual([
      'c.2026 2026-03-15 2027-03-14',
      'c.2027 2027-03-15 2027-06-30',
    ]);
    expect(ranges('2028-02-29', '2030-02-28')).toEqual([
      'c.2028 2028-02-29 2029-02-28',
      'c.2029 2029-03-01 2030-02-28',
    ]);
  });

  test('are current from 30 days before their start, also under an open-ended term', () => {
    const open = { id: 'c', from: '2020-01-01', to: '9999-12-31', timeZone };
    expect(currentYearIds(open, on('2026-12-01'))).toEqual(['c.2026']);
    expect(currentYearIds(open, on('2026-12-02'))).toEqual(['c.2026', 'c.2027']);
  });
});

describe('the plan', () => {
  test('follows the included services, and never exceeds an entitlement', () => {
    const once = { included: true, entitlement: { unit: 'count', amount: 1, per: 'year' } };
    const services = allServices({ security: once, consulting: { included: false } });
    expect(dues({ services }, 'training')).toEqual(['2026-06-30', '2026-12-31']);
    expect(dues({ services }, 'drill')).toEqual(['2026-12-31']);
    expect(dues({ services }, 'assessment')).toEqual([]);
    expect(dues({}, 'training')).toEqual([]);
  });

  test('gives each quarter to one year, and the renewal to the last', () => {
    const term = { from: '2026-03-15', to: '2027-05-31' };
    expect(dues(term, 'quarterly-report').map((due) => due.slice(0, 10))).toEqual([
      '2026-07-14',
      '2026-10-14',
      '2027-01-13',
      '2027-04-13',
    ]);
    const long = { ...term, periods: 'calendar' };
    expect(dues(long, 'quarterly-report').map((due) => due.slice(0, 7))).toEqual([
      '2026-04',
      '2026-07',
      '2026-10',
      '2027-01',
    ]);
    expect(dues(long, 'quarterly-report', {}, 1)).toEqual(['2027-04-30 observed', '2027-07-30 observed']);
    expect([0, 1].map((i) => dues(long, 'renewal', {}, i))).toEqual([[], ['2027-05-31']]);
  });

  test('observes health-check plans and site policies from the day they were set', () => {
    const healthCheckPlan = { ...defaultPlan, timeZone, since: on('2026-10-15') };
    expect(dues({}, 'health-check', { healthCheckPlan })).toEqual([
      '2026-11-06 observed',
      '2026-12-06 observed',
    ]);
    const drills = [{ site: 'plant', everyDays: 92, since: on('2026-08-01') }];
    expect(dues({}, 'drill', { drills })).toEqual(['plant 2026-09-30 observed', 'plant 2026-12-31 observed']);
  });

  test('escalates what a clause promises beyond the health-check plan', () => {
    const healthCheckPlan = { ...defaultPlan, every: 'quarter', timeZone, since: 0 };
    const obligations = only({ 'health-check': { every: 'month' } });
    expect(dues({ obligations }, 'health-check', { healthCheckPlan }).slice(0, 2)).toEqual([
      '2026-01-31 observed',
      '2026-02-28',
    ]);
  });

  test('repeats dates without a year in every year', () => {
    const over = {
      from: '2026-07-01',
      to: '2028-06-30',
      obligations: only({ drill: { dates: ['03-01', '2026-09-01'] } }),
    };
    expect([0, 1].map((i) => dues(over, 'drill', {}, i))).toEqual([
      ['2026-09-01', '2027-03-01'],
      ['2028-03-01'],
    ]);
  });
});

test.each([
  ['a date outside the term', { training: { dates: ['2027-01-01'] } }, {}, 'training/dates/0 outside'],
  [
    'both an interval and dates',
    { survey: { every: 'year', dates: ['06-01'] } },
    {},
    'survey/dates conflict',
  ],
  [
    'an excluded service',
    { drill: { every: 'year' } },
    { services: allServices({ security: { included: false } }) },
    'drill/every notIncluded',
  ],
  [
    'an interval beyond the term',
    { survey: { every: 'year' } },
    { to: '2026-03-31' },
    'survey/every tooShort',
  ],
  [
    'monthly quarterly reports',
    { 'quarterly-report': { every: 'month' } },
    {},
    'quarterly-report/every fixed',
  ],
  ['two annual reviews', { 'annual-review': { dates: ['06-01', '12-01'] } }, {}, 'annual-review/dates fixed'],
  [
    'more than the entitlement allows',
    { drill: { every: 'month' } },
    {
      services: allServices({
        security: { included: true, entitlement: { unit: 'count', amount: 2, per: 'year' } },
      }),
    },
    'drill/every exceeds',
  ],
])('a clause with %s is refused', (_, schedule, over, fault) => {
  expect(faultsIn(aFile({ ...term, ...over, obligations: { schedule } }))).toEqual([
    `/obligations/schedule/${fault}`,
  ]);
});

describe('a year', () => {
  const quarterly = { obligations: only({ training: { every: 'quarter' } }) };

  test('reminds, reports overdue and escalates once each, at its own deadlines', () => {
    const world = aYear({ obligations: only({ training: { dates: ['03-31'] } }) });
    const times = [];
    for (world.at(on('2026-01-01')); world.nextAt !== undefined; world.at(world.nextAt))
      times.push(world.nextAt);
    const expected = [
      ['03-17', 9],
      ['03-28', 9],
      ['04-01', 0],
      ['04-01', 9],
      ['04-07', 9],
    ];
    expect(times.slice(0, 5)).toEqual(expected.map(([day, hour]) => on(`2026-${day}`, hour)));
    expect(world.sent.map((one) => one.split(' ')[0])).toEqual([
      'reminder',
      'reminder',
      'overdue',
      'escalation',
    ]);
    expect(world.on('2027-06-01')).toEqual(['2026-03-31 missed']);
  });

  test('ends a due date at midnight in the contract’s time zone', () => {
    const world = aYear({ ...quarterly, timeZone: 'America/New_York' });
    world.on('2026-01-02');
    const states = ['2026-04-01T03:59:59Z', '2026-04-01T04:00:00Z'].map(
      (at) => world.at(Date.parse(at)).obligations[0].state,
    );
    expect(states).toEqual(['open', 'overdue']);
  });

  test('sends nothing about what a Schedule escalates', () => {
    const world = aYear({ obligations: only({ 'quarterly-report': {} }) });
    world.on('2026-01-01');
    expect(world.on('2026-06-01')[0]).toBe('2026-04-30 overdue');
    expect(world.sent).toEqual([]);
  });

  test('uses a piece of evidence once, for the oldest obligation, and not ahead of its period', () => {
    const world = aYear(quarterly);
    world.on('2026-01-01');
    world.evidence = [
      piece('wrong kind', 'drill', '2026-02-01'),
      ...['2026-04-02', '2026-05-01', '2026-06-01'].map((date) => piece(date, 'training', date)),
    ];
    expect(world.on('2026-07-01')).toEqual([
      '2026-03-31 late',
      '2026-06-30 done',
      '2026-09-30 open',
      '2026-12-31 open',
    ]);
  });

  test('gives a report to its own quarter, and a drill to its own site', () => {
    const drills = ['a', 'b'].map((site) => ({ site, everyDays: 365, since: 0 }));
    const world = aYear({ obligations: only({ 'quarterly-report': {}, 'drill': {} }) }, { drills });
    world.on('2026-01-01');
    world.evidence = [
      piece('q2', 'quarterly-report', '2026-07-05', { about: on('2026-06-30') }),
      piece('dr', 'drill', '2026-07-05', { site: 'b' }),
    ];
    const done = world.at(on('2026-07-06')).obligations.filter(({ state }) => state === 'done');
    expect(done.map(({ id }) => id)).toEqual(['quarterly-report.2026-04-01', 'drill.b.2026-01-01']);
  });

  test('that is joined late has nothing overdue, and keeps the evidence of its past', () => {
    const world = aYear(quarterly);
    world.evidence = [piece('may', 'training', '2026-05-01')];
    expect(world.on('2026-09-29')).toEqual([
      '2026-03-31 untracked',
      '2026-06-30 done',
      '2026-09-30 open',
      '2026-12-31 open',
    ]);
    expect(world.sent).toEqual([]);
  });

  test('is re-planned by an amendment, which neither repeats nor undoes what is done', () => {
    const world = aYear({ obligations: only({ training: { every: 'month' } }) });
    world.on('2026-01-01');
    world.evidence = ['01', '02', '03', '04', '05'].map((month) =>
      piece(month, 'training', `2026-${month}-10`),
    );
    world.on('2026-05-11');
    world.over = {
      obligations: only({ training: { dates: ['04-15', '08-31', '12-01'] } }, { owner: 'mei' }),
    };
    expect(world.on('2026-05-12').slice(4)).toEqual(['2026-05-31 done', '2026-12-01 open']);
    expect(world.at(on('2026-05-12')).obligations.at(-1).owner).toBe('mei');
  });

  test('follows a shortened term, and reopens when the term is extended', () => {
    const obligations = only({ training: { every: 'quarter' }, renewal: {} });
    const world = aYear({ obligations });
    world.on('2026-01-01');
    world.evidence = [piece('q1', 'training', '2026-02-01'), piece('renewed', 'renewal', '2026-03-20')];
    world.on('2026-03-01');
    world.over = { obligations, to: '2026-03-31' };
    expect(world.on('2026-03-02')).toEqual(['2026-03-31 open', '2026-03-31 done']);
    expect(world.at(on('2026-04-01')).closedAt).toBeDefined();
    world.over = { obligations, to: '2026-06-30' };
    expect(world.on('2026-04-02').at(-1)).toBe('2026-06-30 open');
    expect(world.nextAt).toBeDefined();
  });

  test('under any amendments is stable, sends nothing twice, and uses no evidence twice', async () => {
    const step = fc.record({
      days: fc.integer({ min: 0, max: 70 }),
      every: fc.constantFrom('month', 'quarter', 'half-year', 'never'),
      to: fc.constantFrom('2026-05-20', '2026-12-31', '2027-12-31'),
      trained: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 10 }), (steps) => {
        const world = aYear({});
        let now = on('2026-01-01');
        let before = [];
        for (const [i, { days, every, to, trained }] of steps.entries()) {
          now += days * dayMs;
          if (trained) world.evidence.push({ id: `${i}`, kind: 'training', at: now });
          world.over = { to, obligations: only({ training: { every } }) };
          const year = world.at(now);
          const sent = world.sent.length;
          expect([world.at(now), world.sent.length]).toEqual([year, sent]);
          expect(world.nextAt ?? Infinity).toBeGreaterThan(now);
          const done = year.obligations.filter(({ evidence }) => evidence);
          expect(new Set(done.map(({ evidence }) => evidence.id)).size).toBe(done.length);
          expect(new Set(year.obligations.map(({ id }) => id)).size).toBe(year.obligations.length);
          expect(done).toEqual(expect.arrayContaining(before));
          before = done;
        }
      }),
    );
  });
});
