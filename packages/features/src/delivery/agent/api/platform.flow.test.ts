/** What the vendor refuses once an agent has said that it runs on Windows. */
import { runProbe } from '@perennial/connectors/probe/run';
import { builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { platformHeader } from '@perennial/domain/delivery/upgrade/agent/rules';
import { checkUpgrade } from '@perennial/domain/delivery/upgrade/check/check';
import { aManualPlan } from '@perennial/domain/delivery/upgrade/testing/a-manual-plan';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { upgradeFacts } from '@perennial/store/delivery/site/upgrade-facts';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { requestDrill } from '../../../prevention/drill/actions/request.ts';
import { productFile } from '../../../prevention/product/model.ts';
import { aSiteAgent } from '../../../testing/site-agents.ts';
import { openWorld, type World } from '../../../testing/world.ts';
import { testForPlan } from '../../site-test/worker/test-site.ts';

let world: World;
beforeAll(async () => {
  world = await openWorld(() => ({ lookMs: 30 }));
});
afterAll(() => world.close());

const aWindowsSite = async () => {
  const [{ store, clock }, scope] = [world, world.scopeOf('lead')];
  const { id, serve, close } = await aSiteAgent(world);
  onTestFinished(close);
  const fetch = async (url, init) =>
    world.app.request(url, { ...init, headers: { ...init.headers, [platformHeader]: 'win32' } });
  const agent = serve({ fetch, waitMs: 50 });
  await expect
    .poll(async () => (await world.as('lead', 'GET', '/v1/agents')).json.items)
    .toContainEqual(expect.objectContaining({ id, platform: 'win32' }));
  await agent.stop();
  const site = {
    ...(await store.registers.get(scope, 'sites', 'acme-shanghai')),
    checkAgent: id,
    target: { kind: 'agent', id },
  };
  await store.registers.put(scope, 'sites', [site], 'test');
  return { site, scope, store, now: () => clock.now, connectors: { siteAllow: [] } };
};

test.each([
  ['manual steps', aManualPlan(), []],
  ['scripts', aPlan(), ['/recipe/backup/run']],
  [
    'built-in backups',
    { ...aPlan(), recipe: { ...aPlan().recipe, ...builtInSteps({ engine: 'postgresql' }) } },
    ['Built-in backups', 'Scripts'],
  ],
])('validation and the site test judge a plan with %s', async (_, given, named) => {
  const { site, scope, ...deps } = await aWindowsSite();
  const plan = { ...given, rehearsal: { site: site.id } };
  const findings = checkUpgrade(plan, await upgradeFacts(deps.store, scope, plan, { now: deps.now() }));
  expect(findings.filter(({ code }) => code === 'platform').map((one) => JSON.stringify(one))).toEqual(
    named.map((text) => expect.stringContaining(text)),
  );
  const items = await testForPlan(deps)(
    { tenant: scope.tenant, site: site.id },
    plan,
    AbortSignal.timeout(20_000),
  );
  expect(items.find(({ id }) => id === 'platform').outcome).toBe(named.length > 0 ? 'failed' : 'passed');
});

test('an automated drill is refused', async () => {
  const { site, scope, store, now } = await aWindowsSite();
  const withPolicy = { ...store, backupPolicies: { get: async () => ({ settings: {} }) } };
  await expect(requestDrill({ store: withPolicy, now }, scope, site, {})).rejects.toThrow('runs on Windows');
});

test('a disk probe runs only in an agent', async () => {
  const probe = { how: 'disk', path: '/', timeoutMs: 10_000 };
  expect(await runProbe(probe, { localFolder: '/' })).toMatchObject({
    outcome: 'ok',
    value: expect.any(Number),
  });
  expect(await runProbe(probe, {})).toMatchObject({ outcome: 'refused' });
});

test('SQL Server is refused by name', async () => {
  for (const url of ['mssql://sa:x@erp.invalid/erp', 'Data Source=erp.invalid;Initial Catalog=erp'])
    expect(await runProbe({ how: 'sql' }, { database: async () => ({ url }) })).toMatchObject({
      outcome: 'refused',
      evidenceCode: 'probe.sqlServer',
    });
  expect(productFile.safeParse({ product: 'erp', engine: 'sqlserver' }).error.message).toContain(
    'SQL Server',
  );
});
