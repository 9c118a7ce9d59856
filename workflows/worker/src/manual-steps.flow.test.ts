/** Manual steps from the API to the store: real routes, workflow and activities, at a site that has only a URL. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { siteSteps } from '@perennial/activities/delivery/site-upgrade/create';
import { siteRecords } from '@perennial/activities/delivery/site-upgrade/record';
import { siteUpgradeWorkflow } from '@perennial/definitions/delivery/site-upgrade/contract';
import { registers } from '@perennial/domain/customers/register/schema';
import { aManualPlan } from '@perennial/domain/delivery/upgrade/testing/a-manual-plan';
import { systemActor } from '@perennial/domain/scope/rules';
import { openSigners } from '@perennial/features/testing/signers';
import { asDomainError } from '@perennial/temporal/failures';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { fleetPlan, seedFleet } from '@perennial/testkit/flow/fleet';
import { freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import { afterAll, expect, test, vi } from 'vitest';
import { scriptedWorkers } from './testing/scripted-workers.ts';

const tenant = 'north';
const scope = { tenant, actor: systemActor, requestId: 'test' };
const workflowId = `site-upgrade/${tenant}/${freshName('U')}/plant`;
const commandSite = (_, command) =>
  workers.client.workflow
    .getHandle(workflowId)
    .executeUpdate(command.name, { args: [command] })
    .catch((error) => Promise.reject(asDomainError(error)));
const { world, say, secretOf, close } = await openSigners(() => ({ upgrades: { commandSite } }));
const { store } = world;
const workers = await scriptedWorkers(temporalAddress(), 'manual', {
  flow: siteRecords({ store, now: Date.now, origin: () => ({ workflowId, runId: 'run' }) }),
  io: siteSteps({
    store,
    connectors: { commands: {}, siteAllow: [{ target: '127.0.0.1' }], siteFolders: [] },
  }),
});
const erp = createServer((_, response) => response.end('ok')).listen(0, '127.0.0.1');
await once(erp, 'listening');
afterAll(async () => {
  erp.close();
  await workers.stop();
  await close();
});

await seedFleet(store, scope, world.clock.now);
const plant = registers.sites.parse({
  id: 'plant',
  name: 'Plant',
  customer: 'acme',
  url: `http://127.0.0.1:${erp.address().port}`,
  installed: [{ product: 'erp', version: '1.0.0' }],
  maintenance: {
    weekly: [{ days: ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'], from: '00:00', to: '24:00' }],
  },
});
await store.registers.put(scope, 'sites', [plant], 'for the test');
const where = { select: { sites: ['plant'] }, rehearsal: { site: 'plant', waived: true } };

test('validation names scripts, live queries and roles that nobody holds', async () => {
  const errorsOf = async (plan) =>
    (await say('ann', 'POST', '/v1/upgrades/check', { plan })).json.findings.filter(
      ({ level }) => level === 'error',
    );
  expect(await errorsOf(aManualPlan(where, 'customer'))).toEqual([]);
  expect(await errorsOf(aManualPlan(where, 'agent'))).toMatchObject([{ path: '/recipe/version/run/role' }]);
  expect(await errorsOf(fleetPlan(where))).toMatchObject([
    { code: 'target', remedy: expect.stringContaining('/recipe/backup/run') },
    { code: 'mayChange' },
    { path: '/invariants/0/probe', remedy: expect.stringContaining('SQL Server') },
  ]);
});

test('people upgrade a site, and every mistake is refused or stays on record', {
  timeout: 170_000,
}, async () => {
  const regression = aManualPlan({}, 'customer').checks;
  const plan = aManualPlan({ ...where, checks: fleetPlan().checks, regression }, 'engineer');
  const no = await store.upgrades.nextNumber(tenant);
  // Without a customer, as an upgrade of several.
  const opening = anUpgrade({ tenant, no, plan });
  await store.upgrades.open(scope, opening);
  const sites = [{ site: 'plant', customer: 'acme', wave: 1, from: '1.0.0', to: '1.1.0' }];
  await store.siteUpgrades.plan(tenant, no, { planHash: opening.plan.hash, sites, reason: 'as planned' });
  const input = {
    tenant,
    upgrade: no,
    site: 'plant',
    parent: { workflowId: 'none' },
    isFree: true,
    order: { name: 'begin' },
  };
  const handle = await workers.client.workflow.start(siteUpgradeWorkflow, {
    workflowId,
    taskQueue: workers.taskQueue,
    args: [input],
  });

  const site = `/v1/upgrades/${no}/sites/plant`;
  const view = async (as = 'ann') => (await say(as, 'GET', `${site}/tasks`)).json;
  const next = () => vi.waitUntil(async () => (await view()).task, { timeout: 60_000 });
  const submit = ({ number }, body = {}, as = 'ann', key?: string) =>
    say(as, 'POST', `${site}/tasks/${number}/submit`, { result: 'passed', ...body }, key);
  const status = async (...args) => (await submit(...args)).status;
  const pass = async (body = {}) => expect(await submit(await next(), body)).toMatchObject({ status: 200 });
  const refusal = async (task, body) => (await submit(task, body)).json.errors[0].code;
  const file = async (text, name, modifiedAt) => {
    const { sha256 } = await store.attachments.put(scope, { bytes: Buffer.from(text), type: 'text/plain' });
    return { file: { sha256, name, modifiedAt } };
  };
  const inbox = async (as) =>
    (await say(as, 'GET', '/v1/inbox')).json.items.filter(({ link }) => link.endsWith('/sites/plant'));

  const version = await next();
  expect([(await inbox('mei')).length, (await inbox('owen')).length]).toEqual([1, 0]);
  expect(await Promise.all(['qiu', 'lei', 'bo', 'sun'].map((as) => status(version, {}, as)))).toEqual([
    403, 403, 404, 404,
  ]);
  const robot = await store.keys.create(scope, {
    role: 'engineer',
    name: 'robot',
    expiresAt: world.clock.now + 60_000,
  });
  const headers = { authorization: `Bearer ${robot.secret}` };
  expect(
    (
      await world.as(undefined, 'POST', `${site}/tasks/${version.number}/submit`, {
        headers,
        body: { result: 'passed', value: '1.0.0' },
      })
    ).status,
  ).toBe(403);
  expect(await refusal(version, {})).toBe('missing');
  await pass({ value: '１。0。0' });
  const backup = await next();
  expect([
    await status(backup, {}, 'ann', 'k'),
    await status(backup, {}, 'ann', 'k'),
    await status(backup),
  ]).toEqual([200, 200, 409]);
  const check = await next();
  expect((await Promise.all([status(check), status(check, {}, 'mei')])).sort()).toEqual([200, 409]);
  await pass();

  expect(await status(await next(), await file('\r\n', 'empty.csv', 1))).toBe(422);
  await pass(await file('lot,qty\nX,1\n', 'wrong.csv', 2));
  const before = await file('lot,qty\nA,120\nB,35\n', 'stock.csv', 3);
  const correctable = async () => (await view()).correctable[0];
  expect(await refusal(await correctable(), before)).toBe('missing');
  await submit(await correctable(), { ...before, note: 'wrong account set' });
  const baseline = await correctable();
  await pass();
  expect(await refusal(baseline, { ...before, note: 'again' })).toBe('task.closed');
  await pass();

  const again = { file: { ...before.file, modifiedAt: 5 } };
  expect([await refusal(await next(), before), await refusal(await next(), again)]).toEqual([
    'stale',
    'unconfirmed',
  ]);
  await pass(await file('lot,qty\nB,35\nA,102\n', 'after.csv', 4));
  const stopped = await view();
  expect([stopped.state, stopped.reports.at(-1).evidence]).toEqual([
    'blocked',
    expect.stringContaining('+ ["A","102"]'),
  ]);
  await submit(await correctable(), { ...again, isFresh: true, note: 'a typing error' });
  await pass();
  await pass({ value: '1.1.0' });

  const login = await next();
  expect([(await inbox('owen')).length, (await inbox('bo')).length]).toEqual([1, 0]);
  expect((await say('owen', 'GET', `/v1/upgrades/${no}`)).json).toMatchObject({ isPart: true });
  expect((await view('owen')).task.instruction.en).toBe('Please sign in');
  const download = async (as) =>
    (
      await world.app.request(`${site}/attachments/${before.file.sha256}`, {
        headers: { authorization: `Bearer ${secretOf(as)}` },
      })
    ).status;
  expect([await download('owen'), await download('bo')]).toEqual([200, 404]);
  // The vendor issued this key, and the owner has not authorised it.
  expect(await status(login, {}, 'owen')).toBe(403);
  await submit(login, { result: 'failed', note: 'nobody answers' }, 'lei');
  await say('lei', 'POST', `${site}/accept`, { finding: 'login', reason: 'tested tomorrow' });
  expect(await handle.result()).toMatchObject({ outcome: 'done' });

  const { steps } = (await say('ann', 'GET', site)).json;
  const sources = Object.fromEntries(
    steps
      .filter(({ stage }) => stage === 'verify')
      .map(({ id, reported }) => [id, reported?.by.id ?? 'measured']),
  );
  expect(sources).toMatchObject({ 'up': 'measured', 'site.version': 'ann', 'stock': 'ann', 'login': 'lei' });
  const [{ manual }] = (await say('ann', 'GET', `/v1/upgrades/${no}/report`)).json.reported;
  expect(
    manual.results
      .filter(({ id }) => id === 'stock')
      .map(({ verdict, reported }) => `${reported.files[0].name} ${verdict}`),
  ).toEqual(['wrong.csv passed', 'stock.csv passed', 'after.csv failed', 'stock.csv passed']);
});
