import { noDeps } from '@perennial/connectors/testing/deps';
import { httpSite } from '@perennial/connectors/testing/http-site';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { measure } from '@perennial/connectors/upgrade/health/measure';
import { protocolHeader } from '@perennial/domain/delivery/upgrade/agent/rules';
import { planHash } from '@perennial/domain/delivery/upgrade/plan/hash';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { asEvidence, msg } from '@perennial/messages/message';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { approve, aSiteAgent } from '../../../testing/site-agents.ts';
import { openWorld, type World } from '../../../testing/world.ts';

const login = { kind: 'http', path: '/', headers: { 'x-token': 'secret:TOKEN' }, expectText: 'at-the-site' };
const database = { kind: 'sql', query: 'select current_database()' };
const few = { kind: 'sql', query: 'select generate_series(1, 2)' };
const many = { kind: 'sql', query: "select generate_series(1, 3000), repeat('x', 500)" };
const long = { kind: 'command', run: 'seq 9000' };
const absent = { kind: 'command', run: 'exit 127' };
const plan = aPlan({
  checks: [login, database].map((probe, i) => ({ id: `check-${i}`, probe })),
  invariants: [few, many, long, absent].map((probe, i) => ({ id: `invariant-${i}`, probe })),
});

let world: World;
let server: TestPostgres;
beforeAll(async () => {
  world = await openWorld(() => ({ lookMs: 30 }));
  server = await startPostgres();
  await approve(world, plan);
});
afterAll(() => Promise.all([world.close(), server.stop()]));

const start = async (options) => {
  const { agentTasks } = world.store;
  const { id, serve, open, close } = await aSiteAgent(world);
  onTestFinished(close);
  serve({ waitMs: 100, ...options });
  const signal = new AbortController().signal;
  await open().facts({ signal });
  const agent = {
    give: (task) => agentTasks.give('north', { agent: id, site: 'acme-shanghai' }, task),
    look: (task) => agentTasks.look('north', task),
  };
  const site = { planHash: planHash(plan), planVersion: 2, env: {}, deps: noDeps, target: open(), agent };
  return (probe, { whole, ...more } = {}) => measure(probe, { ...site, ...more }, { signal, whole });
};
const otherDatabase = () => server.url.replace(/postgres$/, 'template1');
const direct = { connection: 'env:ERP', deps: { allow: [], resolveSecret: async () => otherDatabase() } };

test("the agent runs a plan's probes with its own secrets, and no others", async () => {
  const erp = await httpSite(({ headers }, response) => response.end(headers['x-token']));
  onTestFinished(erp.close);
  const run = await start({ site: { secrets: { DATABASE_URL: server.url, TOKEN: 'at-the-site' } } });
  const whole = true;
  const refused = { evidence: expect.stringContaining('not in the signed plan') };
  const cases = [
    [login, { url: erp.url }, { pass: true }],
    [login, { url: erp.url, planVersion: 1 }, { pass: true }],
    [database, direct, { value: 'postgres' }],
    [database, { ...direct, planVersion: 1 }, { value: 'template1' }],
    [few, { whole }, { digest: { text: '["1"]\n["2"]' } }],
    [many, { whole }, { digest: { count: 3_000 } }],
    [long, { whole }, { digest: { count: 9_000 } }],
    [{ ...few, query: 'select 1' }, {}, refused],
    [{ ...login, method: 'DELETE' }, { url: erp.url }, refused],
    [database, { whole }, refused],
  ];
  expect(await Promise.all(cases.map(([probe, site]) => run(probe, site)))).toMatchObject(
    cases.map((one) => one[2]),
  );
});

test('checks.database comes before DATABASE_URL', async () => {
  const run = await start({
    site: { env: { DATABASE_URL: server.url }, checks: { database: otherDatabase() } },
  });
  expect((await run(database)).value).toBe('template1');
});

test('an agent that lacks a setting names it, unless the worker can connect', async () => {
  const run = await start({});
  expect(await Promise.all([run(database), run(database, direct), run(login)])).toMatchObject([
    { evidence: expect.stringContaining('checks.database') },
    { value: 'template1' },
    { evidence: expect.stringContaining('siteUrl') },
  ]);
});

test('an agent older than 0.3.0 is refused by name', async () => {
  const { id, serve, close } = await aSiteAgent(world);
  onTestFinished(close);
  const refusals = [];
  const fetch = async (url, init) => {
    const response = await world.app.request(url, {
      ...init,
      headers: { ...init.headers, [protocolHeader]: '4' },
    });
    refusals.push([response.status, (await response.clone().json()).detail]);
    return response;
  };
  serve({ fetch });
  await expect.poll(() => refusals[0]).toEqual([401, expect.stringContaining(`${id} is older than 0.3.0`)]);
});

test('a measurement has its codes', async () => {
  const run = await start({});
  const text = msg('health.exitCode', { code: 127 });
  expect(await run(absent, { whole: true })).toEqual({ ...asEvidence(text), exitCode: 127 });
});
