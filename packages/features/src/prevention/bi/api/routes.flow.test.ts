import { openSession } from '@perennial/connectors/database/postgres/session';
import { agentChecks } from '@perennial/connectors/probe/agent-checks';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { journalTarget } from '@perennial/connectors/upgrade/journal/open';
import { localShell } from '@perennial/connectors/upgrade/shell/local';
import { personRow } from '@perennial/domain/customers/register/schema';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { openPreventive } from '../../../testing/preventive.ts';
import { chooseSettings } from '../../../testing/settings.ts';
import { aSiteAgent } from '../../../testing/site-agents.ts';
import { queryRunner } from '../../check-set/actions/run-queries.ts';
import { deliverIfDue } from '../actions/deliver.ts';
import { readableMetrics } from '../actions/readers.ts';
import { reportEvidence } from '../evidence.ts';

const yaml = (sql = 'SELECT day, warehouse, ok AS numerator, 1 AS denominator FROM counts') => `product: erp
engine: postgresql
sites: [acme-shanghai]
metrics:
  stock-accuracy:
    dimensions: [warehouse]
    target: 90
    sql: ${sql}
`;

let [t, server, url, runQueries] = [];
const put = (text, query = '') =>
  t.world.as('lead', 'PUT', `/v1/metric-mappings/erp${query}`, { raw: text, type: 'application/yaml' });
const changeSite = async (change) => {
  const site = await t.store.registers.get(t.scope, 'sites', 'acme-shanghai');
  await t.store.registers.put(t.scope, 'sites', [JSON.parse(JSON.stringify({ ...site, ...change }))], 'test');
};
beforeAll(async () => {
  const reports = { included: true, entitlement: { unit: 'count', amount: 1, per: 'year' } };
  [server, t] = await Promise.all([
    startPostgres(),
    openPreventive({ reports }, () => ({ runQueries: (batch) => runQueries(batch) })),
  ]);
  const admin = await openSession({ connectionString: server.url, name: 'test', schema: 'public' });
  await admin.query(`CREATE TABLE counts AS SELECT date '2025-06-01' AS day, '=Main' AS warehouse, (n % 4 > 0)::int AS ok FROM generate_series(1, 2004) n
    UNION ALL SELECT '2025-07-01', 'Cold', 1; CREATE ROLE reader LOGIN PASSWORD 'pw'; GRANT SELECT ON counts TO reader`);
  await admin.end();
  url = server.url.replace(/\/\/.*@/, '//reader:pw@');
  const agentBox = ({ tenant, ...at }) => ({
    give: (task) => t.store.agentTasks.give(tenant, at, task),
    look: (task) => t.store.agentTasks.look(tenant, task),
  });
  runQueries = queryRunner({
    store: t.store,
    connectors: { siteAllow: [], resolveSecret: async () => url, agentBox },
  });
  await changeSite({ readOnlyConnection: 'env:ERP' });
  await put(yaml());
});
afterAll(() => Promise.all([t.close(), server.stop()]));

const view = {
  site: 'acme-shanghai',
  period: '2025',
  charts: [{ metric: 'stock-accuracy' }, { metric: 'trace-time' }],
};
const figures = async (as = 'owen') => (await t.post(as, '/v1/bi/query', view)).json.figures;
const create = async (as, more = {}) =>
  (await t.post(as, '/v1/dashboards', { ...view, name: 'Stock', ...more })).json;
const raw = (path) =>
  t.world.app.request(path, { headers: { authorization: `Bearer ${t.secretOf('owen')}` } });

test('a mapping is refused at its line with the cause, and only a change makes a version', async () => {
  for (const [sql, cause] of [
    ['DELETE FROM counts', 'not DELETE'],
    ['SELECT day FROM counts', 'lacks the columns numerator'],
  ])
    expect((await put(yaml(sql), '?reason=test')).json.errors).toMatchObject([
      { line: 8, message: expect.stringContaining(cause) },
    ]);
  expect((await put(`\ufeff${yaml().replaceAll('\n', '\r\n')}`)).json).toMatchObject({
    version: 1,
    trial: { site: 'acme-shanghai' },
  });
  expect(
    (
      await put(
        yaml()
          .replace(/sites.*\n/, '')
          .replace('erp', 'epr'),
      )
    ).json.detail,
  ).toContain('No site has product epr');
  const changed = `${yaml()}nearExpiryDays: 90\n`;
  expect((await put(changed, '?dryRun=true')).json.version).toBe(2);
  await chooseSettings(t.store, { optionalReasons: false });
  expect((await put(changed)).status).toBe(422);
  await put(changed, '?reason=shorter');
  const { items } = (await t.say('ann', 'GET', '/v1/metric-mappings/erp/versions')).json;
  expect(items.map(({ version, file }) => [version, file.nearExpiryDays])).toEqual([
    [2, 90],
    [1, 180],
  ]);
  expect(
    (await t.world.as('lead', 'PUT', '/v1/metric-mappings/twin', { raw: yaml(), type: 'application/yaml' }))
      .json.errors[0].code,
  ).toBe('overlap');
});

test('a customer’s key gets results as CSV, and never an incomplete or unfiltered file', async () => {
  const at = '?site=acme-shanghai&period=2025&metric=stock-accuracy';
  const lines = (await (await raw(`/v1/bi/results${at},trace-time&by=warehouse&format=csv`)).text()).split(
    '\r\n',
  );
  expect(lines.slice(1, 4).map((line) => line.split(',').slice(8, 13).join())).toEqual([
    "'=Main,ok,75,1503,2004",
    'Cold,ok,100,1,1',
    ',unmapped,,,',
  ]);
  const rows = await (await raw(`/v1/bi/rows${at}`)).json();
  expect([rows.truncated, rows.rows.length, rows.rows[0]]).toEqual([
    true,
    2000,
    ['2025-06-01', '=Main', '0', '1'],
  ]);
  const statuses = [
    `rows${at}&format=csv`,
    `rows${at}&format=csv&warehouse=Cold`,
    `results${at}&product=a`,
    'results?site=acme-shanghai&period=2099',
  ];
  expect(await Promise.all(statuses.map(async (path) => (await raw(`/v1/bi/${path}`)).status))).toEqual([
    422, 200, 422, 422,
  ]);
});

test('sharing decides who sees, changes and receives a dashboard', async () => {
  const { no, rev } = await create('ann');
  const change = (as, body) => t.post(as, `/v1/dashboards/${no}`, body);
  const seenBy = () =>
    Promise.all(
      ['ann', 'mei', 'owen', 'bo'].map(async (as) => (await t.say(as, 'GET', `/v1/dashboards/${no}`)).status),
    );
  expect(await seenBy()).toEqual([200, 404, 404, 404]);
  await change('ann', { sharing: 'team' });
  expect(await seenBy()).toEqual([200, 200, 404, 404]);
  expect((await change('ann', { delivery: { every: 'day', to: ['owen'] } })).json.errors[0].code).toBe(
    'notAllowed',
  );
  expect([
    (await change('mei', { name: 'Mine' })).status,
    (await change('ann', { rev, name: 'Stale' })).status,
  ]).toEqual([403, 409]);
  const theirs = await create('owen', { sharing: 'team' });
  expect((await t.say('lei', 'GET', '/v1/dashboards')).json.items.map((one) => one.no)).not.toContain(
    theirs.no,
  );
});

test('a customer’s user reads only the metrics of the dashboards that name them', async () => {
  const kim = personRow.parse({ id: 'kim', name: 'Kim', customer: 'acme', roles: ['customer'] });
  await t.store.registers.put(t.scope, 'people', [kim], 'test');
  const grant = {
    role: 'customer',
    customer: 'acme',
    person: 'kim',
    name: 'kim',
    expiresAt: t.clock.now + 1e9,
  };
  const { secret } = await t.store.keys.create(t.scope, grant);
  const call = (path, body?) =>
    t.world.app.request(`/v1/${path}`, {
      headers: { 'authorization': `Bearer ${secret}`, 'content-type': 'application/json' },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
  const stock = { ...view, name: 'Stock', charts: [{ metric: 'stock-accuracy' }] };
  const { no } = await create('owen', { ...stock, sharing: 'team' });
  const change = (body) => t.post('owen', `/v1/dashboards/${no}`, body);
  // What earlier releases let any user save.
  const { no: _, ...saved } = await t.store.dashboardReports.get(
    t.scope,
    (await t.post('owen', '/v1/dashboard-reports', stock)).json.no,
  );
  const report = await t.store.dashboardReports.create(t.scope, { ...saved, key: 'old', owner: 'kim' });
  const at = '?site=acme-shanghai&period=2025';
  const statuses = async () =>
    (
      await Promise.all([
        call('bi/query', { ...view, charts: stock.charts }),
        call(`bi/results${at}&format=csv`),
        call(`bi/rows${at}&metric=stock-accuracy`),
        call('dashboard-reports', stock),
        call(`dashboards/${no}`),
        call(`dashboard-reports/${report.no}`),
      ])
    ).map(({ status }) => status);
  const refused = [403, 403, 403, 403, 404, 404];
  expect(await statuses()).toEqual(refused);
  for (const list of ['dashboards', 'dashboard-reports', 'lookup?q=Stock'])
    expect((await (await call(list)).json()).items).toEqual([]);
  expect((await change({ delivery: { every: 'day', to: ['kim'] } })).status).toBe(422);
  for (const body of [{ readers: ['bo'] }, { readers: ['ann'] }, { readers: ['kim'], sharing: 'private' }])
    expect((await change(body)).json.errors).toMatchObject([{ path: '/readers' }]);

  await change({ readers: ['kim'], delivery: { every: 'day', to: ['kim', 'owen'] } });
  expect(await statuses()).toEqual([200, 200, 200, 201, 200, 200]);
  const others = [
    call('bi/query', view),
    call(`bi/rows${at}&metric=trace-time`),
    call('dashboards', stock),
    call(`dashboards/${no}`, { readers: [] }),
  ];
  expect((await Promise.all(others)).map(({ status }) => status)).toEqual([403, 403, 403, 403]);

  await change({ readers: [] });
  expect(await statuses()).toEqual(refused);
  expect((await t.post('owen', `/v1/dashboards/${no}/send`)).json.to).toEqual(['owen']);
  await change({ readers: ['kim'], archived: true });
  expect((await call('bi/query', { ...view, charts: stock.charts })).status).toBe(403);
});

test('an owner who signs in with a mailed code reads every metric', async () => {
  const signedIn = (id) => ({
    ...t.scope,
    customer: 'acme',
    contacts: { email: `${id}@example.com` },
    actor: { id, kind: 'customer', role: 'customer' },
  });
  expect(await readableMetrics(t.store, signedIn('owen'), 'acme-shanghai')).toHaveLength(19);
  expect(await readableMetrics(t.store, signedIn('contact-1'), 'acme-shanghai')).toBeUndefined();
});

test('a handover draws once; a delivery survives an outage, is sent once, and only to those who still may see it', async () => {
  const { no } = await create('ann', { sharing: 'everyone' });
  const change = async (body) => (await t.post('ann', `/v1/dashboards/${no}`, body)).json;
  await change({ sharing: 'team' });
  const { delivery } = await change({ sharing: 'everyone', delivery: { every: 'day', to: ['owen', 'lei'] } });
  expect([(await t.used('reports')).drawn, (await create('ann', { sharing: 'everyone' })).code]).toEqual([
    1,
    'entitlement.exhausted',
  ]);

  const due = Date.parse(delivery.nextAt);
  const step = (at, run = runQueries) =>
    deliverIfDue({ ...t.deps, now: () => at, runQueries: run }, { tenant: 'north', id: no });
  const reports = async () => (await t.store.dashboardReports.list(t.scope, { dashboard: no })).items;
  await step(due - 1);
  await step(due, async ({ queries }) =>
    queries.map(() => ({ outcome: 'failed', evidence: 'ECONNREFUSED' })),
  );
  expect(await reports()).toEqual([]);
  await Promise.all([step(due + 1), step(due + 1)]);
  const [first, ...others] = await reports();
  const mails = await t.mails(first.no);
  expect([others, mails.map(({ recipient }) => recipient).sort()]).toEqual([[], ['lei', 'owen']]);
  expect(mails[0].payload.text).toContain('- Stock accuracy: 75% · Off target\n- Trace time: – · Not mapped');
  const period = { store: t.store, scope: { ...t.scope, customer: 'acme' }, from: 0, to: due + 9 };
  expect(await reportEvidence(period)).toMatchObject([
    { service: 'reports', link: `/dashboards/reports/${first.no}` },
  ]);

  await change({ sharing: 'team' });
  await step(due + 86_400_000);
  const [second] = await reports();
  expect([second.to, (await t.say('owen', 'GET', `/v1/dashboard-reports/${second.no}`)).status]).toEqual([
    ['lei'],
    404,
  ]);
});

test('through an agent, metrics run only once the customer has signed their queries', async () => {
  const agent = await aSiteAgent(t.world);
  onTestFinished(async () => {
    await agent.close();
    await changeSite({ checkAgent: undefined });
  });
  await changeSite({ checkAgent: agent.id });
  const target = journalTarget(localShell(), { folder: agent.folder, env: {}, secrets: [] });
  agent.serve({
    checks: agentChecks({ folder: agent.folder, database: url, target, log: () => {} }),
    waitMs: 100,
  });
  const [[theirs], [ours]] = [await figures(), await figures('ann')];
  expect([theirs.state, theirs.cause, ours.cause]).toEqual([
    'unsigned',
    undefined,
    expect.stringContaining('not signed'),
  ]);
  await t.post('ann', '/v1/sites/acme-shanghai/check-sets');
  const [set] = await t.store.checkSets.versions(t.scope, 'acme-shanghai');
  await t.sign('owen', set.approval.no);
  expect(await figures()).toMatchObject([{ state: 'ok', numerator: '1504' }, { state: 'unmapped' }]);
  expect((await t.post('ann', '/v1/metric-mappings/erp/try', { site: 'acme-shanghai' })).status).toBe(200);
});
