/** A vendor moves in on 30 December, with contracts that have run since 15 February. */

import { serve } from '@perennial/cli/testing/serve';
import { terminal } from '@perennial/cli/testing/terminal';
import { quarterSummary } from '@perennial/compose/summary/contract';
import { eachService } from '@perennial/domain/contracts/entitlement/each-service';
import { customerRow } from '@perennial/domain/customers/register/schema';
import { quarterlyDocument } from '@perennial/report-layout/quarterly-report/document';
import { sized } from '@perennial/testkit/env';
import * as fc from 'fast-check';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { annualDocument } from '../../customers/annual-review/report/document.ts';
import { reviewSummary } from '../../customers/annual-review/summary.ts';
import { stepYear } from '../../customers/contract-year/actions/step.ts';
import {
  annualFigures,
  differencesOf,
  quarterlyFigures,
} from '../../customers/correction/rules/differences.ts';
import { measureHealth } from '../../customers/customer/queries/health.ts';
import { withdrawnImport } from '../../desk/ticket-import/testing/withdrawn-import.ts';
import { february, openFebruary } from '../../testing/february.ts';
import { chooseSettings } from '../../testing/settings.ts';
import { aBody } from '../../testing/tenant.ts';

const t = await openFebruary();
const { store, scope } = t;
afterAll(() => t.close());

const third = '2026-08-15..2026-11-14';
const terms = {
  ...february,
  services: {
    ...eachService(() => ({ included: true, entitlement: { unit: 'unlimited' } })),
    reports: {
      included: true,
      entitlement: { unit: 'count', amount: 2, per: 'year' },
      atZero: 'bill',
      rate: 300_000,
    },
  },
  feeAdjustment: {
    terms: [{ id: 'k', metric: 'sla-attainment', bands: [{ percent: -3 }, { from: 99, percent: 3 }] }],
  },
};

/** A customer, its site and its contract, all with this id. */
const enter = async (id, day = '2026-12-30', over = {}) => {
  t.goTo(day);
  await store.registers.put(scope, 'customers', [customerRow.parse({ id, name: id })], 'test');
  const site = await store.registers.get(scope, 'sites', 'acme-shanghai');
  await store.registers.put(scope, 'sites', [{ ...site, id, name: id, customer: id }], 'test');
  await t.post('contracts', { ...terms, id, customer: id, ...over });
};
const put = (id, body, as = 'lei') =>
  t.say(as, 'PUT', `/v1/contracts/${id}/opening`, { reason: 'test', ...body });
const get = (path) => t.get(path, 'lei');
const importIncident = async (site, day, state = 'closed') => {
  const ticket = {
    source: 'old',
    id: `${site}/${day}`,
    title: 'Down',
    state,
    level: 'P1',
    site,
    module: 'inventory',
    requester: { name: 'Ann' },
    openedAt: `${day}T08:00:00+08:00`,
    ...(state === 'closed' && { closedAt: `${day}T09:00:00+08:00` }),
  };
  const { secret } = await store.keys.create(scope, {
    role: 'administrator',
    name: 'import',
    expiresAt: t.deps.now() + 60_000,
  });
  const { json } = await t.world.as(undefined, 'POST', '/v1/tickets/import', {
    body: { tickets: [ticket] },
    headers: { authorization: `Bearer ${secret}` },
  });
  expect(json).toMatchObject({ items: [{ no: expect.any(String) }] });
  return json.items[0].no;
};
const claims = /No incidents|no SLA breach|Nothing was due|No SLA target|100(\.0)?\s%/i;
const dueOf = async (id) => (await store.quarterlyReports.due(200)).filter(({ contract }) => contract === id);

test('a quarter without records lists the imported incidents, claims nothing, and is sent only on request', async () => {
  await enter('river');
  await importIncident('river', '2026-06-02');
  const nos = [
    await importIncident('river', '2026-09-02'),
    await importIncident('river', '2026-10-12', 'open'),
  ];
  expect(await dueOf('river')).toEqual([]);
  const key = { contract: 'river', period: third };
  await t.post('reports/quarterly', key);
  expect(await dueOf('river')).toMatchObject([key]);

  const { report, hash } = await store.quarterlyReports.read(scope, key);
  expect(report.unmeasured.imported.map(({ no }) => no)).toEqual(nos);
  expect(report.figures[0]).toMatchObject({ metric: 'tickets-opened', value: nos.length });
  for (const shown of [quarterlyDocument(report, { hash }, 'en'), quarterSummary(report)]) {
    expect(JSON.stringify(shown)).toContain('since 2026-12-30, so the SLA of earlier work was not measured');
    // The shares of the fault chart are no claim.
    expect(JSON.stringify(shown).replaceAll(/"values":\[.*?\]/g, '')).not.toMatch(claims);
  }
  const ofEarlierRelease = quarterlyFigures({ ...report, unmeasured: undefined });
  expect(differencesOf(ofEarlierRelease, quarterlyFigures(report))).toEqual([
    { figure: 'unmeasuredDays', signed: 0, now: 92 },
    { figure: 'imported', signed: 0, now: 2 },
  ]);

  await importIncident('river', '2026-10-20');
  expect((await get('contracts/river/signed-reports')).items).toMatchObject([
    { hash, differences: [{ figure: 'imported', signed: 2, now: 3 }] },
  ]);
});

test('one target that was met makes no good year, and raises no fee', async () => {
  await enter('lake');
  await t.answeredAfter(10, { site: 'lake' });
  const report = await store.annualReports.compose(scope, 'lake.2026');
  expect(report.renewal.options[0]).toMatchObject({ met: 1, fee: 12_000_000 });
  for (const shown of [annualDocument({ report, hash: '' }, 'en'), reviewSummary('AR-1', report)]) {
    expect(JSON.stringify(shown)).toContain('cannot raise the fee');
    expect(JSON.stringify(shown)).not.toMatch(claims);
  }
  const withoutWork = annualFigures({ ...report, workDone: undefined, outages: undefined });
  expect(differencesOf(withoutWork, annualFigures(report))).toEqual([]);
  const ofEarlierRelease = {
    ...report,
    unmeasured: undefined,
    renewal: { feeAdjustment: { next: 12_360_000 } },
  };
  expect(differencesOf(annualFigures(ofEarlierRelease), annualFigures(report))).toEqual([
    { figure: 'unmeasuredDays', signed: 0, now: 318 },
    { figure: 'nextFee', signed: 12_360_000, now: 12_000_000 },
  ]);
  const [health] = await measureHealth(store, { ...scope, customer: 'lake' }, t.deps.now());
  expect(health.signals.sla).toEqual({ grade: 'unknown', count: 1 });
});

test('used allowances count and are not billed, and a correction returns the overage that they caused', async () => {
  await enter('used');
  const reports = async () =>
    (await get('contracts/used/entitlements')).items.find(({ service }) => service === 'reports');
  await put('used', { used: [{ service: 'reports', amount: 3 }] });
  expect(await reports()).toMatchObject({ drawn: 2, free: 0, billed: 0 });
  expect(await store.entitlements.charges(scope, { id: 'used' })).toEqual([]);
  await t.post('tickets', aBody({ site: 'used', requestKind: 'report' }));
  expect(await reports()).toMatchObject({ billed: 1 });
  await put('used', { used: [{ service: 'reports', amount: 1 }] });
  expect(await reports()).toMatchObject({ drawn: 1, reserved: 1, billed: 0 });
  const report = await store.annualReports.compose(scope, 'used.2026');
  expect(report.services.find(({ service }) => service === 'reports')).toMatchObject({ used: 1, entered: 1 });
  await put('used', { used: [] });
  expect(await reports()).toMatchObject({ drawn: 0, free: 1 });
});

const statesOf = async (id, kind) => {
  const { year } = await stepYear(t.deps, { tenant: scope.tenant, id: `${id}.2026` });
  return year.obligations.filter((one) => one.kind === kind).map(({ state }) => state);
};

test('delivered services complete their obligations until they are removed', async () => {
  await enter('done');
  expect(await statesOf('done', 'drill')).toEqual(['untracked', 'open']);
  await put('done', {
    delivered: [
      { kind: 'drill', on: '2026-05-01' },
      { kind: 'drill', on: '2026-10-01' },
      { kind: 'quarterly-report', on: '2026-11-20' },
    ],
  });
  expect(await statesOf('done', 'drill')).toEqual(['done', 'done']);
  expect(await statesOf('done', 'quarterly-report')).toEqual(['untracked', 'untracked', 'done', 'open']);
  await put('done', { delivered: [] });
  expect(await statesOf('done', 'drill')).toEqual(['untracked', 'open']);
});

test('nothing falls due before a later day, which excuses nothing that is overdue', async () => {
  await enter('later', '2026-08-01');
  await statesOf('later', 'health-check');
  t.goTo('2026-11-01');
  await put('later', { recordsFrom: '2026-12-01' });
  await statesOf('later', 'health-check');
  t.goTo('2026-12-05');
  expect(await statesOf('later', 'health-check')).toEqual(['untracked', 'overdue', 'untracked', 'open']);
  expect(await dueOf('later')).toEqual([]);
});

test('a sum keeps its day when it is corrected, and a repeat changes nothing', async () => {
  await enter('money');
  await put('money', { paid: 900 });
  t.goTo('2027-01-05');
  await put('money', { balance: 300 });
  expect((await put('money', { balance: 300, reason: undefined })).status).toBe(200);
  expect(await store.openings.get(scope, 'money')).toEqual({
    contract: 'money',
    customer: 'money',
    balance: 300,
    moneyOn: '2026-12-29',
    used: [],
    delivered: [],
    rev: 2,
  });
});

test('the CLI enters, shows and replaces it', async () => {
  await enter('cli');
  const { secret } = await store.keys.create(scope, {
    role: 'lead',
    name: 'cli',
    expiresAt: t.deps.now() + 60_000,
  });
  const served = await serve(t.world.app);
  onTestFinished(() => served.close());
  const run = (line) =>
    terminal({})('--intake', served.url, '--key', secret, ...`contract opening cli ${line}`.split(' '));
  await run('--paid 86450 --used reports=1 --delivered drill=2026-06-10@cli');
  expect((await run('--lang zh-CN')).out).toMatch(/2026-12-30.*864\.50.*期初已用额度.*cli（2026-06-10）/s);
  expect((await run('--used reports')).err).toContain('training=2');
  await chooseSettings(t.store, { optionalReasons: false });
  expect((await run('--replace')).err).toContain('--reason');
  expect((await run('--replace --reason mistake')).out).toBe('Records begin on: 2026-12-30\n');
});

test('invalid entries are refused at their field', async () => {
  await enter('bad');
  await enter('future', '2026-12-30', { from: '2027-02-15', to: '2028-02-14' });
  const drill = { kind: 'drill', on: '2026-05-01' };
  const used = (over) => ({ used: [{ service: 'reports', amount: 1, ...over }] });
  for (const [body, path, code, id = 'bad'] of [
    [{ recordsFrom: '2026-02-15' }, '/recordsFrom', 'tooEarly'],
    [{ recordsFrom: '2027-02-15' }, '/recordsFrom', 'tooLate'],
    [{ paid: 1, balance: 1 }, '/balance', 'conflict'],
    [{ paid: 1, moneyOn: '2026-12-31' }, '/moneyOn', 'future'],
    [used({ amount: 1.5 }), '/used/0/amount', 'fraction'],
    [used({ on: '2026-02-14' }), '/used/0/on', 'outOfRange'],
    [used(), '/used/0/on', 'notBegun', 'future'],
    [used(), '/used/0/service', 'notCounted', 'feb'],
    [{ delivered: [drill] }, '/delivered/0/on', 'outOfRange', 'feb'],
    [{ delivered: [drill, drill] }, '/delivered/1/on', 'duplicate'],
    [{ delivered: [{ ...drill, site: 'acme-shanghai' }] }, '/delivered/0/site', 'unknown'],
  ])
    expect((await put(id, body)).json.errors).toMatchObject([{ path, code }]);
  expect(await store.openings.get(scope, 'bad')).toBeUndefined();
});

test.each([
  ['tracked', '2026-02-10', '2026-02-15'],
  ['invented', '2026-12-30', '2026-12-30'],
])('the late renewal of a contract that is %s', async (id, entered, recordsFrom) => {
  await enter(id, entered, { from: '2025-02-15', to: '2026-02-14' });
  t.goTo('2026-12-30');
  await t.post('contracts', { ...terms, id: `${id}-next`, customer: id });
  expect(await get(`contracts/${id}-next/opening`)).toMatchObject({ recordsFrom });
});

test('the day, the coverage, the credits and the fee agree with a model that walks through the days', async () => {
  const dateOf = (day) => new Date(Date.UTC(2026, 1, 15 + day)).toISOString().slice(0, 10);
  const step = fc.record({
    act: fc.constantFrom('claim', 'import', 'met', 'missed'),
    wait: fc.integer({ min: 1, max: 45 }),
    offset: fc.integer({ min: -40, max: 40 }),
  });
  const postponed = (act) => [
    0,
    [
      { act: 'claim', wait: 10, offset: 40 },
      { act, wait: 45, offset: 0 },
    ],
  ];
  let runs = 0;
  const agrees = async (entered, steps) => {
    runs += 1;
    const id = `model-${runs}`;
    await enter(id, dateOf(entered));
    const [tickets, history] = [[], []];
    const isRecorded = (day, claim) =>
      tickets.some((one) => one.day <= day) ||
      (day >= 0 && day >= entered && day >= claim && history.every((old) => old <= day));
    let [today, claimed] = [Math.max(entered, 0), -1];
    for (const { act, wait, offset } of steps) {
      today += wait;
      t.goTo(dateOf(today));
      if (act === 'import') {
        history.push(today - Math.abs(offset));
        await importIncident(id, dateOf(history.at(-1)));
      } else if (act === 'claim') {
        const day = today + offset;
        const isValid = (day >= 0 && day === claimed) || (isRecorded(day, day) && !isRecorded(day - 1, day));
        expect((await put(id, { recordsFrom: dateOf(day) })).status).toBe(isValid ? 200 : 422);
        if (isValid) claimed = day;
      } else {
        tickets.push({ day: today, act });
        await t.answeredAfter(act === 'met' ? 10 : 90, { site: id });
      }
    }
    t.goTo('2027-02-20');
    const days = [...Array(365).keys()].filter((day) => isRecorded(day, claimed));
    const missed = tickets.filter(({ act }) => act === 'missed').length;
    let fee = 12_000_000;
    if (missed > 0 && 365 - entered >= 329) fee = 11_640_000;
    if (missed === 0 && tickets.length > 0 && days.length >= 329) fee = 12_360_000;

    const { unmeasured, renewal } = await store.annualReports.compose(scope, `${id}.2026`);
    expect((await get(`contracts/${id}/opening`)).recordsFrom).toBe(dateOf(days[0]));
    expect(unmeasured?.coverage?.measured).toBe(days.length === 365 ? undefined : days.length * 86_400_000);
    expect(renewal.options[0].fee).toBe(fee);
    expect((await get(`credits?contract=${id}`)).items).toHaveLength(missed);
  };
  await fc.assert(
    fc.property(fc.integer({ min: -20, max: 70 }), fc.array(step, { minLength: 2, maxLength: 4 }), agrees),
    {
      numRuns: sized(8, 150),
      examples: [postponed('met'), postponed('missed')],
      endOnFailure: true,
    },
  );
}, 600_000);

test('an imported open ticket is new and backlog, and counts nowhere once its import is withdrawn', async () => {
  await enter('cove');
  await withdrawnImport(t, 'cove');
  const due = await store.reports.dueCounts(scope, { bounds: [0, t.deps.now()], now: t.deps.now() });
  expect(due.filter(({ customer }) => customer === 'cove')).toEqual([]);
  const no = await importIncident('cove', '2026-10-12', 'open');
  t.goTo('2027-01-05');
  const { report, facts } = await store.quarterlyReports.read(scope, { contract: 'cove', period: '2026-Q4' });
  const evidence = Object.fromEntries(report.figures.map((one) => [one.metric, one.evidence]));
  expect(evidence).toMatchObject({ 'tickets-opened': [no], 'backlog': [no] });
  expect(facts.tickets).toMatchObject([{ no }]);
  const clocks = await store.reports.clockFigures(scope, { ...facts.period, customer: 'cove' });
  expect(new Set([...clocks, ...facts.promises].map(({ ticket }) => ticket))).toEqual(new Set([no]));
});
