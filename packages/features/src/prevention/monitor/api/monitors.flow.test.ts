import { preventionFacts } from '@perennial/compose/quarterly-report/prevention';
import { siteRow } from '@perennial/domain/customers/register/schema';
import { createLogger } from '@perennial/service-kit/logger';
import { openAt } from '@perennial/store/testing/open-at';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { chooseSettings } from '../../../testing/settings.ts';
import { storedTicket } from '../../../testing/stored-ticket.ts';
import { aContract } from '../../../testing/tenant.ts';
import { morning, openWorld, type World } from '../../../testing/world.ts';
import { monitoringOf } from '../../health-check/actions/evidence.ts';
import { judgeAvailability, judgeResponseTime } from '../../health-check/rules/judge.ts';
import { recordAgentResults } from '../actions/results.ts';
import { reviewSite } from '../actions/review.ts';
import { settleAvailability } from '../actions/settle.ts';
import { trackSilentAgents } from '../actions/silent-agents.ts';

const minute = 60_000;
const iso = (at) => new Date(at).toISOString();
let world: World;
let deps: object;
beforeAll(async () => {
  const tryCheck = async ({ check }) => {
    const isBad = check.probe.query?.startsWith('DELETE');
    return {
      at: morning,
      tookMs: 1,
      outcome: isBad ? 'refused' : 'ok',
      evidence: isBad ? 'read-only transaction' : '',
    };
  };
  world = await openWorld(() => ({ tryCheck }));
  const command = async (workflowId, envelope) => void world.given.push({ workflowId, envelope });
  deps = {
    store: world.store,
    now: () => world.clock.now,
    logger: createLogger('test', 'silent'),
    command,
  };
});
afterAll(() => world.close());

const web = { name: 'Web', probe: { how: 'http', url: 'site:/' } };
const why = { 'x-reason': 'test' };
const outcomes = { '.': 'ok', 'x': 'failed', '?': 'refused' };

const review = async (over = {}) => {
  for (let due = await world.store.outages.claimReview(); due; due = await world.store.outages.claimReview())
    await world.store.outages.endReview(due, await reviewSite({ ...deps, ...over }, due));
};

let sites = 0;
/** A new site, at minute 0 of its monitors. */
const aSite = async (monitors, { at = morning, ...more } = {}) => {
  const { store, as, clock, scopeOf } = world;
  sites += 1;
  const site = `site-${sites}`;
  clock.now = morning;
  await store.registers.put(
    scopeOf('lead'),
    'sites',
    [siteRow.parse({ id: site, name: 'Plant', customer: 'acme', ...more })],
    'test',
  );
  const put = (id, body) => as('lead', 'PUT', `/v1/sites/${site}/monitors/${id}`, { body, headers: why });
  for (const [id, body] of Object.entries(monitors)) expect((await put(id, body)).status).toBe(200);
  /** One character a minute; a space is silence. */
  const resultsOf = (id, text) =>
    [...text].flatMap((char, i) =>
      char === ' '
        ? []
        : {
            check: `monitor/${id}`,
            at: at + i * minute,
            tookMs: 5,
            outcome: outcomes[char],
            evidence: `${id}: ECONNREFUSED`,
          },
    );
  const record = (results) => recordAgentResults(store, { tenant: 'north', site }, results);
  return {
    site,
    put,
    resultsOf,
    record,
    /** Delivers all results up to now, the earlier ones again. */
    async play(texts, over?) {
      clock.now = at + (Math.max(...Object.values(texts).map((text) => text.length)) - 1) * minute + 100;
      await record(Object.entries(texts).flatMap(([id, text]) => resultsOf(id, text)));
      await review(over);
    },
    tickets: async () =>
      Promise.all(
        (await openAt(store, scopeOf('lead'), site)).map(
          async (no) => (await store.tickets.get(scopeOf('lead'), no)).record,
        ),
      ),
    availability: async (minutes) =>
      (
        await as(
          'acme',
          'GET',
          `/v1/sites/${site}/availability?from=${iso(at)}&to=${iso(at + minutes * minute)}`,
        )
      ).json,
  };
};
const commandsTo = ({ no }) =>
  world.given.filter(({ workflowId }) => workflowId.endsWith(no)).map(({ envelope }) => envelope);

test('a monitor is refused with the cause, and nothing of it is saved', async () => {
  const { put, site } = await aSite({ web });
  const refusals = [
    [{ name: 'x', probe: { how: 'sql', query: 'DELETE FROM item' } }, 'read-only transaction'],
    [{ name: 'x', probe: { how: 'sql', query: 'SELECT now()' }, down: { above: 1 } }, 'not a number'],
    [{ name: 'x', probe: { how: 'promql', query: 'up' } }, 'needs a threshold'],
    [{ ...web, down: { above: 1 } }, 'measure no value'],
    [{ ...web, dependsOn: ['nothing'] }, 'depends on nothing'],
    [{ ...web, dependsOn: ['new'] }, 'depend on itself'],
    [
      { name: 'x', probe: { how: 'heartbeat' }, interface: { id: 'acme-mes', measure: 'backlog' } },
      'no interface acme-mes',
    ],
  ];
  for (const [body, cause] of refusals)
    expect(await put('new', body)).toMatchObject({ status: 422, text: expect.stringContaining(cause) });
  expect((await world.as('lead', 'GET', `/v1/monitors?site=${site}`)).json.items).toMatchObject([
    { id: 'web', state: 'unknown' },
  ]);
});

test('applying a template again updates and removes its monitors, but not one that was edited by hand', async () => {
  const { site, put } = await aSite({});
  const apply = async (monitors) => {
    await world.as('lead', 'PUT', '/v1/monitor-templates/erp', {
      body: { name: 'ERP', product: 'erp', monitors },
      headers: why,
    });
    const { items } = (
      await world.as('lead', 'POST', `/v1/sites/${site}/monitors`, { body: { template: 'erp' } })
    ).json;
    return items.map(({ id, change }) => `${id} ${change}`).sort();
  };
  expect(await apply([...'abc'].map((id) => ({ id, ...web })))).toEqual([
    'a created',
    'b created',
    'c created',
  ]);
  await put('b', { ...web, name: 'Mine' });
  expect(await apply([...'ab'].map((id) => ({ id, ...web, failAfter: 5 })))).toEqual([
    'a updated',
    'b unchanged',
    'c removed',
  ]);
});

test('results give the same availability in any order, in any batches and with repeats', async () => {
  const runs = fc.array(fc.tuple(fc.constantFrom(...'..xx? '), fc.integer({ min: 1, max: 12 })), {
    minLength: 12,
    maxLength: 25,
  });
  const batches = fc.array(fc.integer({ min: 0, max: 7 }), { minLength: 41, maxLength: 41 });
  await fc.assert(
    fc.property(runs, batches, async (pieces, batchOf) => {
      const text = pieces.map(([char, n]) => char.repeat(n)).join('');
      const [ordered, shuffled] = [await aSite({ web }), await aSite({ web })];
      world.clock.now = morning + text.length * minute;
      await ordered.record(ordered.resultsOf('web', text));
      const results = shuffled.resultsOf('web', text);
      for (let batch = 0; batch < 8; batch += 1)
        await shuffled.record(
          results.filter((_, i) => batchOf[i % 41] === batch || (i + batch) % 17 === 0).reverse(),
        );
      const { site: _, ...expected } = await ordered.availability(text.length);
      expect(await shuffled.availability(text.length)).toMatchObject(expected);
      const [day] = await world.store.monitors.rollUps(
        { tenant: 'north', site: shuffled.site, id: 'web' },
        { from: morning, to: morning + 1 },
      );
      expect(day?.results ?? 0).toBe(results.length);
    }),
    { numRuns: 8, seed: 27 },
  );
});

test('more state changes than one row holds survive a late result', async () => {
  const { record, resultsOf, availability } = await aSite({ web });
  const results = resultsOf('web', '.?'.repeat(600));
  world.clock.now = morning + 1_200 * minute;
  await record(results.toSpliced(499, 3));
  await record(results.slice(499, 502));
  expect(await availability(1_200)).toMatchObject({ upMs: 600 * minute, unknownMs: 600 * minute });
});

const stack = {
  db: { ...web, name: 'Database' },
  a: { ...web, dependsOn: ['db'] },
  b: { ...web, dependsOn: ['db'] },
};

test.each([
  ['the database', [{ db: '.xxx', a: '..xx', b: '...x' }]],
  ['a dependent monitor', [{ db: '...x', a: '.xxx', b: '..xx' }]],
  ['two dependent monitors, long before the database reports', [{ db: '.', a: '.xxxx', b: '.xxxx' }]],
])('a down database makes one ticket if %s fails first', async (_, steps) => {
  const { play, tickets } = await aSite(stack);
  for (const step of steps) await play(step);
  expect(await tickets()).toMatchObject([{ level: 'P1', type: 'alert' }]);
  await play({ db: '.xxxxxxx', a: '.xxxxxxx', b: '.xxxxxxx' });
  await play({ db: '.xxxxxxx..', a: '.xxxxxxx..', b: '.xxxxxxxxx' });
  const [ticket, ...others] = await tickets();
  expect([others, commandsTo(ticket).filter(({ name }) => name === 'alert-ended')]).toEqual([[], []]);
  await play({ db: '.xxxxxxx....', a: '.xxxxxxx....', b: '.xxxxxxxxx..' });
  expect(commandsTo(ticket).slice(-2)).toMatchObject([
    { body: { visibility: 'public', text: expect.stringContaining('故障持续 9 分钟') } },
    { name: 'alert-ended', body: { endedAt: morning + 10 * minute } },
  ]);
});

test('failures beside a working database are separate tickets, with evidence, changes and a diagnosis', async () => {
  const { play, tickets, site } = await aSite({
    ...stack,
    b: { ...stack.b, level: 'P3', availability: false },
  });
  const rows = [{ id: `c-${site}`, site, what: 'Patched nginx', at: iso(morning - minute), by: 'li.wei' }];
  await world.as('lead', 'PUT', '/v1/registers/changes', { body: { rows } });
  await play({ db: '....', a: '.xxx', b: '.xxx' });
  const opened = await tickets();
  expect(opened.map(({ level }) => level).sort()).toEqual(['P1', 'P3']);
  for (const part of ['ECONNREFUSED', 'Patched nginx', '服务可能已停止', '仍然正常：Database'])
    expect(opened[0].description).toContain(part);
});

test('monitors that find the same site down share a ticket, and the downtime counts once', async () => {
  const { play, tickets, availability } = await aSite({ web, login: { ...web, name: 'Login' } });
  await play({ web: '.xxx', login: '..xx' });
  await play({ web: '.xxxx', login: '..xxx' });
  const [ticket, ...others] = await tickets();
  expect(others).toEqual([]);
  expect(commandsTo(ticket)).toMatchObject([{ body: { text: expect.stringContaining('Login') } }]);
  await play({ web: '.xxxx...', login: '..xxxx..' });
  expect(await availability(7)).toMatchObject({ downMs: 5 * minute });
});

test('a page that comes to end on another path is down, until its probe is changed', async () => {
  const { resultsOf, record, put, site } = await aSite({ web });
  const endingOn = async (paths) => {
    world.clock.now = morning + paths.length * minute;
    await record(resultsOf('web', '.'.repeat(paths.length)).map((one, i) => ({ ...one, path: paths[i] })));
    return (await world.store.monitors.list('north', [site]))[0].last;
  };
  expect(await endingOn(['/orders'])).toMatchObject({ verdict: 'up' });
  await put('web', { ...web, name: 'Renamed' });
  expect(await endingOn(['/orders', '/login'])).toMatchObject({
    verdict: 'down',
    evidence: expect.stringContaining('ended on /login instead of /orders'),
  });
  await put('web', { ...web, probe: { how: 'http', url: 'site:/login' } });
  expect(await endingOn(['/login', '/login', '/login'])).toMatchObject({ verdict: 'up' });
});

test('an engineer plans one maintenance window, but not in the past', async () => {
  const { play, tickets, site } = await aSite({ web });
  const grant = { role: 'engineer', name: 'engineer', expiresAt: morning + 60 * minute };
  const headers = {
    authorization: `Bearer ${(await world.store.keys.create(world.scopeOf('lead'), grant)).secret}`,
  };
  const plan = async (from, to) => {
    const body = { from: iso(morning + from * minute), to: iso(morning + to * minute) };
    return (await world.as(undefined, 'POST', `/v1/sites/${site}/maintenance`, { body, headers })).status;
  };
  expect([await plan(-9, -1), await plan(6, 1), await plan(1, 6), await plan(1, 6)]).toEqual([
    422, 422, 200, 200,
  ]);
  expect(
    (await world.store.registers.get(world.scopeOf('lead'), 'sites', site)).maintenance.extra,
  ).toHaveLength(1);
  await play({ web: '.xxxxx' });
  expect(await tickets()).toEqual([]);
});

test('a planned window is moved and cancelled, and its past part stays maintenance', async () => {
  const { play, site, availability } = await aSite({ web });
  const span = (from, to) => ({ from: iso(morning + from * minute), to: iso(morning + to * minute) });
  const post = async (path, body) =>
    (await world.as('lead', 'POST', `/v1/sites/${site}/${path}`, { body })).status;
  const planned = async () =>
    (await world.as('acme', 'GET', `/v1/status?site=${site}`)).json.items[0].plannedMaintenance;
  await post('maintenance', span(60, 70));
  expect(await post('maintenance', { ...span(1, 9), replaces: (await planned())[0] })).toBe(200);
  expect((await planned()).map(({ to }) => Date.parse(to))).toEqual([morning + 9 * minute]);
  await play({ web: '....' });
  expect([
    await post('maintenance/cancel', span(60, 70)),
    await post('maintenance/cancel', span(1, 9)),
  ]).toEqual([422, 200]);
  expect(await planned()).toEqual([]);
  await play({ web: '..........' });
  expect(await availability(9)).toMatchObject({ maintenanceMs: 2 * minute + 100 });
});

const declareFalse = (site, id, as = 'lead') =>
  world.as(as, 'POST', `/v1/sites/${site}/monitors/${id}/false-alarm`, { body: { reason: 'Mistyped URL' } });

test('a false alarm that has ended becomes unknown time, which the customer sees, and its ticket is cancelled', async () => {
  const { play, tickets, site, availability } = await aSite({ web });
  await play({ web: 'xxxx' });
  expect((await declareFalse(site, 'web')).json.errors).toMatchObject([{ code: 'failing' }]);
  await play({ web: 'xxxx...' });
  expect((await declareFalse(site, 'web', 'agent')).status).toBe(403);
  expect(await availability(6)).toMatchObject({ downMs: 4 * minute, failures: [{ monitor: 'web' }] });
  expect((await declareFalse(site, 'web')).status).toBe(200);
  await play({ web: 'xxxx....' });
  expect(await availability(6)).toMatchObject({
    downMs: 0,
    unknownMs: 4 * minute,
    upMs: 2 * minute,
    outages: [],
    falseAlarms: [{ name: 'Web', reason: 'Mistyped URL' }],
  });
  const [ticket, second] = await tickets();
  expect([commandsTo(ticket).at(-1), second]).toMatchObject([{ name: 'cancel' }, undefined]);
  expect(await world.store.outages.logged('north', site)).toEqual([]);
  expect((await declareFalse(site, 'web')).json.errors).toMatchObject([{ code: 'noFailure' }]);
});

test('the false alarm of a removed monitor leaves the real downtime of another, and their ticket', async () => {
  const { play, tickets, site, availability } = await aSite({ web, typo: web });
  await play({ web: '...', typo: 'xxx' });
  await play({ web: '...xxx', typo: 'xxxxxx' });
  await play({ web: '...xxx...', typo: 'xxxxxxxxx' });
  await world.as('lead', 'DELETE', `/v1/sites/${site}/monitors/typo`, { headers: why });
  expect((await declareFalse(site, 'typo')).status).toBe(200);
  expect(await availability(8)).toMatchObject({ downMs: 3 * minute, upMs: 0, outages: [{}] });
  expect(commandsTo((await tickets())[0]).at(-1)).toMatchObject({
    name: 'updates',
    body: { visibility: 'public' },
  });
});

test('a worker that dies after opening the ticket neither loses nor doubles it', async () => {
  const { play, tickets, site } = await aSite({ web });
  const put = (outage) =>
    outage.ticket ? Promise.reject(new Error('killed')) : world.store.outages.put(outage);
  await expect(
    play({ web: '.xxx' }, { store: { ...world.store, outages: { ...world.store.outages, put } } }),
  ).rejects.toThrow('killed');
  world.clock.now += 20_000;
  await review();
  const [{ no }, ...others] = await tickets();
  expect([others, (await world.as('lead', 'GET', `/v1/monitors?site=${site}`)).json.items]).toMatchObject([
    [],
    [{ ticket: no }],
  ]);
});

test('outages that are reported after their end make one P3, and still count', async () => {
  const { play, tickets, availability } = await aSite(stack);
  const text = '.xxxx....xxx...';
  await play({ db: text, a: text, b: text });
  expect(await tickets()).toMatchObject([{ level: 'P3' }]);
  expect(await availability(14)).toMatchObject({ downMs: 7 * minute, percent: 50 });
});

test('maintenance opens no ticket until an outage outlasts it, and a window added later excuses nothing', async () => {
  const windowOf = (from, to) => ({
    extra: [{ from: iso(morning + from * minute), to: iso(morning + to * minute) }],
  });
  const { play, tickets, availability, site } = await aSite({ web }, { maintenance: windowOf(1, 6) });
  await play({ web: '.xxxxx' });
  await play({ web: '.xxxxxx' });
  expect(await tickets()).toEqual([]);
  await play({ web: '.xxxxxxxxx' });
  expect(await tickets()).toMatchObject([{ level: 'P1' }]);
  await play({ web: '.xxxxxxxxx.....' });
  const row = siteRow.parse({ id: site, name: 'Plant', customer: 'acme', maintenance: windowOf(0, 11) });
  await world.store.registers.put(world.scopeOf('lead'), 'sites', [row], 'test');
  expect(await availability(14)).toMatchObject({ maintenanceMs: 5 * minute, downMs: 4 * minute });
});

test('the stages of an upgrade in which users are off the system are maintenance', async () => {
  const { play, tickets, availability, site } = await aSite({ web });
  const stage = (name, from, to) => ({
    stage: name,
    startedAt: morning + from * minute,
    endedAt: morning + to * minute,
  });
  const stages = [stage('pre-check', 0, 1), stage('drain', 1, 2), stage('apply', 2, 6)];
  const [{ upgrades, siteUpgrades }, scope, opening] = [
    world.store,
    world.scopeOf('lead'),
    anUpgrade({ tenant: 'north' }),
  ];
  const { no, planHash } = opening.record;
  await upgrades.open(scope, opening);
  const sites = [{ site, wave: 1, customer: 'acme', from: '1.0.0', to: '1.1.0' }];
  await siteUpgrades.plan('north', no, { planHash, sites, reason: 'test' });
  const record = {
    ...(await siteUpgrades.get(scope, no, site)),
    seq: 2,
    rev: 2,
    stages,
    updatedAt: morning + 6 * minute,
  };
  await siteUpgrades.flush({ workflowId: 'w', runId: 'r', record, events: [], deliveries: [] });
  await play({ web: '.xxxxx....' });
  expect(await tickets()).toEqual([]);
  expect(await availability(9)).toMatchObject({ maintenanceMs: 5 * minute, downMs: 0 });
});

test('a silent agent opens one ticket, but not for the time in which intake was down', async () => {
  const { store, clock, scopeOf } = world;
  const { site, tickets } = await aSite({ web }, { checkAgent: 'quiet' });
  const { agent } = await store.agents.register(scopeOf('lead'), { id: 'quiet', site, customer: 'acme' });
  await store.agents.seen(agent, morning);
  const listenUntil = async (minutes) => {
    for (; clock.now < morning + minutes * minute; clock.now += 10_000)
      await store.health.markActive('intake');
    await trackSilentAgents(deps, 'north');
    return tickets();
  };
  clock.now += 30 * minute;
  expect(await listenUntil(31)).toEqual([]);
  await listenUntil(41);
  const [ticket, second] = await listenUntil(42);
  expect([ticket.level, ticket.title, second]).toEqual([
    'P2',
    expect.stringContaining('监控中断'),
    undefined,
  ]);
  await store.agents.seen(agent, clock.now);
  await listenUntil(42);
  expect(commandsTo(ticket)).toMatchObject([{ name: 'cancel' }]);
});

test('a self-diagnosis names the failing monitors and their ticket, without their evidence', async () => {
  const { play, tickets, site } = await aSite({ web, spare: web }, { modules: ['quality'] });
  await play({ web: '.xxx', spare: '....' });
  const [{ no }] = await tickets();
  const body = { site, module: 'quality', symptom: 'unreachable' };
  const { json, text } = await world.as('acme', 'POST', '/v1/diagnoses', { body });
  expect(json).toMatchObject({ verdict: 'fault', findings: [{ monitor: { name: 'Web', ticket: no } }] });
  expect(text).not.toContain('ECONNREFUSED');
});

test('monitors are on the timeline of a ticket’s evidence, and in a diagnosis of slowness', async () => {
  const { play, tickets, site } = await aSite({ web, spare: web }, { modules: ['quality'] });
  await play({ web: '.xxx', spare: '....' });
  const [{ no }] = await tickets();
  await world.store.collectorRuns.start(world.scopeOf('lead'), { id: site, customer: 'acme' }, undefined, [
    no,
  ]);
  const { timeline } = (await world.as('lead', 'GET', `/v1/tickets/${no}/evidence`)).json;
  expect(timeline.map(({ text }) => text)).toEqual(['Ticket opened', 'Monitor Web went down']);
  const { json } = await world.as('acme', 'POST', '/v1/diagnoses', {
    body: { site, module: 'quality', symptom: 'slow' },
  });
  expect(json.findings).toMatchObject([
    { result: 'inconclusive' },
    { result: 'fail' },
    { summary: { en: expect.stringContaining('responded in') } },
  ]);
});

test('a customer without a contract gets no ticket, and the monitor says why', async () => {
  const { play, site } = await aSite({ web }, { customer: 'gamma' });
  await play({ web: '.xxx' });
  expect((await world.as('lead', 'GET', `/v1/monitors?site=${site}`)).json.items).toMatchObject([
    { state: 'down', ticketRefused: expect.stringContaining('gamma') },
  ]);
});

test('a heartbeat URL works until it is replaced', async () => {
  const { put, site } = await aSite({});
  const { heartbeatUrl } = (await put('job', { name: 'Job', probe: { how: 'heartbeat' } })).json;
  const beat = async (url, raw?) =>
    (await world.as(undefined, 'POST', new URL(url).pathname, { raw })).status;
  expect([await beat(heartbeatUrl), await beat(heartbeatUrl, '{"value":"x"}')]).toEqual([200, 422]);
  const inQuery = await world.as(undefined, 'POST', `${new URL(heartbeatUrl).pathname}?status=down`);
  expect(inQuery).toMatchObject({ status: 422, text: expect.stringContaining('status') });
  const replaced = (await world.as('lead', 'POST', `/v1/sites/${site}/monitors/job/token`)).json.heartbeatUrl;
  expect([await beat(heartbeatUrl), await beat(replaced)]).toEqual([401, 200]);
});

test('each due monitor is leased to one worker, and to another after the lease', async () => {
  const { site } = await aSite({ web });
  const claim = async () =>
    (await world.store.monitors.claim(1_000)).filter(({ monitor }) => monitor.site === site);
  expect((await Promise.all([claim(), claim(), claim()])).flat()).toHaveLength(1);
  world.clock.now += 2 * minute;
  expect(await claim()).toHaveLength(1);
});

test('a missed target proposes a credit once, which late results can void; customers see only their own sites', async () => {
  const { store, scopeOf, clock } = world;
  const clauses = [
    { id: 'any', on: {}, amount: { fixed: 1 } },
    {
      id: 'uptime',
      on: { clocks: ['availability'] },
      amount: { fixed: 500 },
      perOverrun: { every: '1m', amount: { fixed: 10 } },
    },
  ];
  await store.contracts.put(
    scopeOf('lead'),
    aContract('bohai', { availability: { target: 80 }, credits: { clauses } }),
    { reason: 'test' },
  );
  const at = Date.parse('2026-01-31T23:00:00+08:00');
  const { play, site } = await aSite({ web }, { at, customer: 'bohai' });
  const credits = async (text) => {
    await play({ web: text.padEnd(70) });
    await settleAvailability(deps);
    await settleAvailability(deps);
    return (await store.credits.list(scopeOf('lead'), { limit: 10 })).items.map(({ credit }) => [
      credit.clause,
      credit.state,
      credit.amount,
    ]);
  };
  expect(await credits('.xxxxx....')).toEqual([['uptime', 'proposed', 530]]);
  expect(await credits(`.xxxxx${'.'.repeat(40)}`)).toEqual([['uptime', 'void', 0]]);
  clock.now = morning;
  await chooseSettings(world.store, { feeVisibleTo: 'everybody' });
  expect((await world.as('bohai', 'GET', '/v1/credits')).json.items).toMatchObject([
    { clock: 'availability' },
  ]);
  expect((await world.as('bohai', 'GET', '/v1/status')).json.items.map((one) => one.site)).toEqual([site]);
});

test("a health check counts the time before a site's first monitor as not measured", async () => {
  const { site, play } = await aSite({ web: { ...web, everyMs: '1m' } });
  await play({ web: '....' });
  const to = morning + 3 * minute + 1;
  const judged = async (from) => {
    const seen = await monitoringOf(world.store, world.scopeOf('lead'), site, { from, to });
    return [judgeAvailability, judgeResponseTime].map((judge) => judge({}, seen).outcome);
  };
  expect(await judged(to - 30 * 86_400_000)).toEqual(['inconclusive', 'inconclusive']);
  expect(await judged(morning)).toEqual(['passed', 'passed']);
  const seen = { availabilityPct: 50, observedMs: 4 * minute, periodMs: 30 * 86_400_000 };
  expect(judgeAvailability({}, seen).outcome).toBe('inconclusive');
});

test('each contract judges a site by its own bands, for the time in which it had the site', async () => {
  const { store, scopeOf, clock } = world;
  const lead = scopeOf('lead');
  await store.registers.put(
    lead,
    'customers',
    [{ ...(await store.registers.get(lead, 'customers', 'acme')), id: 'echo' }],
    'test',
  );
  const bands = [99, 70, 60].map((below, i) => ({ below, amount: { fixed: 100 * (i + 1) } }));
  const terms = {
    availability: { target: 99 },
    credits: { clauses: [{ id: 'up', on: { clocks: ['availability'] }, bands }] },
  };
  const at = Date.parse('2026-01-31T23:40:00+08:00');
  const { play, site } = await aSite({ web: { ...web, level: 'none' } }, { at, customer: 'echo' });
  await store.contracts.put(lead, aContract('echo', { ...terms, id: 'all' }), { reason: 'test' });
  await store.contracts.put(lead, aContract('echo', { ...terms, id: 'other', sites: ['x'] }), {
    reason: 'test',
  });
  await store.contracts.put(lead, aContract('echo', { ...terms, id: 'own', sites: ['y'] }), {
    reason: 'test',
  });
  await store.contracts.put(lead, aContract('echo', { ...terms, id: 'own', sites: [site] }), {
    reason: 'test',
    effectiveFrom: at + 10 * minute,
  });
  // Exactly 70 % before the move, and 50 % after it.
  await play({ web: '..xxx.......xxxxx....'.padEnd(30) });
  await settleAvailability(deps);
  await settleAvailability(deps);
  const { items } = await store.credits.list({ ...lead, customer: 'echo' }, { limit: 10 });
  expect(items.map(({ contract, credit }) => `${contract} ${credit.amount}`).sort()).toEqual([
    'all 100',
    'own 300',
  ]);
  clock.now = morning;
});

test('no later edit removes an outage, its target or its credit', async () => {
  const { store, scopeOf, clock } = world;
  const lead = scopeOf('lead');
  await store.registers.put(
    lead,
    'customers',
    [{ ...(await store.registers.get(lead, 'customers', 'acme')), id: 'delta' }],
    'test',
  );
  const clauses = [
    { id: 'up', on: { clocks: ['availability'] }, amount: { percentOfPeriodFee: 5, period: 'month' } },
  ];
  const term = { from: '2025-01-06', to: '2026-01-05', annualFee: { currency: 'CNY', amount: 120_000_000 } };
  await store.contracts.put(
    lead,
    aContract('delta', { ...term, availability: { target: 99.9 }, credits: { clauses } }),
    { reason: 'test' },
  );
  const { site, play, availability } = await aSite({ web: { ...web, level: 'none' } }, { customer: 'delta' });
  await play({ web: '....xxxx...' });
  const edit = async (fields) =>
    store.registers.put(
      lead,
      'sites',
      [siteRow.parse({ ...(await store.registers.get(lead, 'sites', site)), ...fields })],
      'test',
    );
  await edit({ maintenance: { weekly: [], extra: [{ from: iso(morning), to: iso(clock.now) }] } });
  await edit({ staging: true });
  await store.contracts.put(lead, aContract('delta', term), { reason: 'test', effectiveFrom: clock.now });
  const range = `from=${iso(morning)}&to=${iso(morning + 10 * minute)}`;
  expect((await world.as('lead', 'GET', `/v1/sites/${site}/availability?${range}`)).json).toMatchObject({
    percent: 60,
    target: 99.9,
    met: false,
  });
  await edit({ customer: 'acme' });
  expect((await availability(10)).target).toBeUndefined();

  clock.now = morning + 16 * 60 * minute;
  await settleAvailability(deps);
  const { report } = await store.quarterlyReports.read(lead, {
    contract: 'delta-2026',
    period: '2025-10-06..2026-01-05',
  });
  expect(report.credits).toMatchObject([{ amount: 500_000 }]);
  expect(Object.fromEntries(preventionFacts(report.prevention, 'en'))).toMatchObject({
    'Availability, without agreed maintenance': expect.stringMatching(/^Inconclusive, 60.* of 92 d$/),
    'Outages': '1',
  });
});

test('a paused monitor makes its site unknown, and the target is then not reported as met', async () => {
  const { site, put, play } = await aSite({ web, api: web }, { customer: 'bohai' });
  await play({ web: '....', api: '....' });
  await put('api', { ...web, enabled: false });
  await play({ web: '.'.repeat(21) });
  const { json } = await world.as(
    'lead',
    'GET',
    `/v1/sites/${site}/availability?from=${iso(morning)}&to=${iso(morning + 20 * minute)}`,
  );
  expect(json).toMatchObject({
    target: 80,
    unknownMs: 16 * minute,
    coverage: { measured: 4 * minute, whole: 20 * minute },
  });
  expect(json.met).toBeUndefined();
});

test('a reported P1 incident shows in the status until it is resolved, whatever the monitors say', async () => {
  const { site, play } = await aSite({ web });
  await play({ web: '....' });
  const statusOf = async (id, as = 'acme') => (await world.as(as, 'GET', `/v1/status?site=${id}`)).json.items;
  const incident = { site, type: 'incident', channel: 'portal', impact: 'site' };
  await storedTicket(world, 'P2', incident);
  expect(await statusOf(site)).toMatchObject([{ state: 'up', incidents: [] }]);

  const { no, write } = await storedTicket(world, 'P1', incident);
  expect(await statusOf(site)).toMatchObject([{ state: 'down', percent: 100, incidents: [{ ticket: no }] }]);
  expect(await statusOf(site, 'bohai')).toEqual([]);
  await write({ milestones: { workaroundAt: world.clock.now } });
  expect(await statusOf(site)).toMatchObject([{ state: 'degraded' }]);
  await write({ state: 'resolved' });
  expect(await statusOf(site)).toMatchObject([{ state: 'up', incidents: [] }]);

  const elsewhere = await storedTicket(world, 'P1', { ...incident, site: 'acme-shanghai' });
  await elsewhere.write({ sources: { site: 'unknown' } });
  for (const id of [site, 'acme-shanghai'])
    expect(await statusOf(id)).toMatchObject([{ state: 'unknown', incidents: [{ ticket: elsewhere.no }] }]);
  await elsewhere.write({ state: 'resolved' });

  const { site: unmonitored } = await aSite({});
  await storedTicket(world, 'P1', { ...incident, site: unmonitored, impact: 'module' });
  expect(await statusOf(unmonitored)).toMatchObject([{ state: 'degraded', monitors: [] }]);
});
