/** Generates valid contract files with any combination of clauses and notations. */
import { sample } from '@perennial/testkit/sample';
import * as fc from 'fast-check';
import { serviceKeys } from '../../entitlement/rules.ts';
import { aFile, aPhase } from './files.ts';

const one = fc.constantFrom;
const some = (required, optional = {}) =>
  fc.record({ ...required, ...optional }, { requiredKeys: Object.keys(required), noNullPrototype: true });
const merged = (...parts) => fc.tuple(...parts).map((all) => Object.assign({}, ...all));
const numbered = (key, item) =>
  fc
    .array(item, { minLength: 1, maxLength: 3 })
    .map((all) => all.map((each, i) => ({ ...each, [key]: `n${i}` })));

const per = one('month', 'quarter', 'year');
const sum = fc.integer({ min: 1, max: 99_999_999 });
const percent = fc.integer({ min: 1, max: 100_000 }).map((milli) => milli / 1_000);
const duration = one('45s', '90m', '1h30m', '24h');
const office = one(
  { calendar: 'cn' },
  { calendar: 'cn', version: 2 },
  { kind: 'weekdays', tz: 'Asia/Shanghai', from: '09:00', to: '18:00' },
);
const target = fc.oneof(duration, one('same-day', { workingDays: 2 }, { workingDays: 1, endOfDay: true }));

const clock = merged(
  fc.oneof(
    some({ target, hours: office }, { kind: one('sla', 'ola', 'supplier'), pausesOn: one([], ['vendor']) }),
    some({ target: one('4h', 'same-day'), hours: one('24x7') }, { kind: one('regulatory') }),
  ),
  some(
    { goal: one('response', 'resolution', 'manual') },
    {
      startsOn: one('attached', { group: 'dba' }),
      warnAtPct: one([], [90, 10, 10]),
      steps: fc.subarray([
        { at: '80%', to: ['lead'] },
        { at: '30m before', to: [{ role: 'dba' }] },
        { at: '1h after', time: 'wall', to: [{ person: 'li' }] },
      ]),
    },
  ),
);
const level = some({ clocks: numbered('name', clock) }, { updateEvery: duration });

const counted = { amount: one(1, 40), per };
const entitlement = fc.oneof(
  one({ unit: 'unlimited' }),
  some({ ...counted, unit: one('count', 'days', 'hours') }),
  some({ ...counted, unit: one('hours'), hours: office }, { factors: one({}, { weekend: 200 }) }),
);
const service = merged(
  fc.oneof(one({ included: false }), some({ included: one(true) }, { entitlement, note: one('On site') })),
  fc.oneof(one({}), some({ atZero: one('bill'), rate: sum })),
);

const amount = fc.oneof(some({ fixed: sum }), some({ percentOfPeriodFee: percent, period: per }));
const alternative = one({ kind: 'upgrade-guarantee', note: 'Gold for a month' });
const perOverrun = some({ every: one('day', '1h', '24h'), amount }, { time: one('open', 'wall') });
const bands = (key, ...limits) => fc.tuple(...limits.map((limit) => some({ [key]: one(limit), amount })));
const on = some({}, { clocks: one(['n0']), levels: one(['P1', 'P3']), modules: one(['finance']) });
const credit = fc.oneof(
  some({ on, amount }, { perOverrun, alternative }),
  some({ on, perOverrun }),
  some({ on, bands: bands('over', '8h', '30m') }, { amount, perOverrun }),
  some({ on: one({ clocks: ['availability'] }), bands: bands('below', 95, 99.5) }, { amount }),
);

const feeTerm = one(
  { percent: 2.5 },
  { metric: 'sla-attainment', bands: [{ from: 99, percent: 3 }, { percent: -3 }] },
  { metric: 'resolution-time', bands: [{ percent: 0 }, { from: '8h', percent: -1 }] },
);

export const anyFile = some(
  {
    annualFee: some({ currency: one('CNY', 'JPY'), amount: sum }),
    levels: some({ P1: level, P2: level, P3: level }, { P4: level }),
    availability: some({ target: one(99.5, 99.999) }, { per, weeklyWindows: fc.boolean() }),
  },
  {
    title: one('Support'),
    titleZh: one('维保'),
    timeZone: one('America/Santiago'),
    sites: one(['b', 'a', 'b']),
    periods: one('contract', 'calendar'),
    instalments: one('month', 'quarter', 'half-year', 'year', 'once'),
    paymentSchedule: one([
      { on: '2027-01-31', percent: 33.333 },
      { on: '2025-12-20', percent: 66.667 },
    ]),
    tax: some({ percent }),
    paymentDays: one(0, 30),
    unentered: one(['sla'], ['obligations', 'services']),
    signaturesOnly: one(true),
    phases: fc.tuple(some({ levels: some({}, { P1: level }) }, { tiers: one(['premium']) }).map(aPhase)),
    approval: one({ classes: ['code'], types: ['change'] }),
    notices: one({ opened: { lead: 'email' } }),
    services: some({
      ...Object.fromEntries(serviceKeys.map((key) => [key, service])),
      // The obligations schedule drills.
      security: one({ included: true }),
    }),
    credits: some(
      { clauses: numbered('id', credit) },
      { alternative, caps: some({}, { month: sum, year: sum, monthPercent: percent, yearPercent: percent }) },
    ),
    feeAdjustment: some(
      { terms: numbered('id', feeTerm) },
      { atLeast: one({ percent: -5 }), atMost: one({ percent: 5 }) },
    ),
    counterparts: fc.tuple(
      some(
        { module: one('*'), vendor: one({ person: 'li' }), customer: one({ name: 'Ma' }) },
        { escalation: one([{ after: '1h', to: { role: 'lead' } }]) },
      ),
    ),
    changeNotice: some({ feature: target }, { acknowledgeWithin: target, hours: office }),
    recovery: some({ rpo: duration, rto: duration }),
    obligations: some(
      { schedule: one({ drill: { every: 'half-year' } }, { drill: { dates: ['03-15'] } }) },
      { owner: one('li') },
    ),
    otherClauses: numbered(
      'title',
      some(
        { text: one('每周巡检\n一次') },
        { reminder: some({ on: one('2026-01-31') }, { every: one('week', 'year') }) },
      ),
    ),
  },
).map(aFile);

export const someFiles = (count: number) => sample(anyFile, count);
