import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSigners, type Signers } from '../../testing/signers.ts';
import { coverRegulations } from './actions/cover.ts';
import { followRegulation } from './actions/remind.ts';

let t: Signers;
beforeAll(async () => {
  t = await openSigners();
  const { store, scopeOf } = t.world;
  const site = await store.registers.get(scopeOf('lead'), 'sites', 'acme-shanghai');
  if (!site) throw new Error('the seed holds no such site');
  const installed = [{ product: 'erp', version: '1.2.0' }];
  await store.registers.put(scopeOf('lead'), 'sites', [{ ...site, installed }], 'as found');
});
afterAll(() => t.close());

type Trace = {
  changes: { customer: string; no: string }[];
  sites: { site: string; release?: string; change: string; adopted: boolean }[];
  readers: { person: string; read: boolean }[];
  open: number;
  clock: { state: string; dueAt: string };
};
const body = (over: object = {}) => ({
  id: 'udi-3',
  title: { zh: 'UDI 三期', en: 'UDI, phase 3' },
  source: 'NMPA 2026/117',
  effectiveOn: '2026-06-01',
  customers: ['acme'],
  change: { impact: 'labels', rollbackPlan: 'print the old ones' },
  release: { product: 'erp', version: '1.3.0' },
  documents: [{ id: 'manual', title: 'User manual', owner: 'li.wei' }],
  readers: ['ann'],
  ...over,
});
const add = (over: object = {}) => t.say('ann', 'POST', '/v1/regulations', body(over));
const trace = async (): Promise<Trace> => {
  const { json } = await t.say('owen', 'GET', '/v1/regulations/udi-3');
  return { ...json } as unknown as Trace;
};

test('one record opens a change for each customer, drafts the release, and is complete when everything is', async () => {
  const added = await add();
  expect(added.status).toBe(201);
  expect(await add()).toEqual(added);
  const { store, scopeOf, clock } = t.world;
  const lead = scopeOf('lead');
  const ref = { product: 'erp', version: '1.3.0' };
  expect(await store.releases.get(lead, ref)).toMatchObject({
    state: 'draft',
    kind: 'regulation',
    regulations: ['udi-3'],
  });
  const begun = await trace();
  expect(begun).toMatchObject({ clock: { state: 'running', dueAt: '2026-06-01T00:00:00.000+08:00' } });
  const { length } = begun.sites;
  expect(begun.open).toBe(length + 2);
  expect(begun.sites.find(({ site }) => site === 'acme-shanghai')).toMatchObject({
    release: 'missing',
    change: 'open',
  });

  const no = begun.changes[0]?.no ?? '';
  expect((await t.say('ann', 'GET', `/v1/changes/${no}`)).json).toMatchObject({
    source: { type: 'regulation', id: 'udi-3' },
  });
  const step = (given: Parameters<typeof store.changes.step>[2]) =>
    store.changes.step(lead, no, given, { id: given.name, at: clock.now });
  await step({ name: 'ask', approval: 'none' });
  await step({ name: 'grant' });
  await step({ name: 'execute', executor: { id: 'wu.tao', name: 'Wu Tao' } });
  await step({ name: 'verify', checks: checkKinds.map((kind) => ({ kind, result: 'pass' })) });
  await step({ name: 'close' });
  expect((await trace()).sites.filter(({ adopted }) => !adopted)).toMatchObject([{ site: 'acme-shanghai' }]);

  const site = await store.registers.get(lead, 'sites', 'acme-shanghai');
  if (site) await store.registers.put(lead, 'sites', [{ ...site, installed: [ref] }], 'upgraded');
  const manual = '/v1/regulations/udi-3/documents/manual/done';
  expect((await t.say('ann', 'POST', manual, { note: 'version 7' })).status).toBe(200);
  expect((await t.say('ann', 'POST', manual.replace('manual', 'none'), { note: 'x' })).status).toBe(404);
  const record = { person: 'ann', course: 'regulation-udi-3', version: '1', date: clock.now - 1 };
  await store.identity.training.add(lead, { ...record, expiresAt: clock.now + 86_400_000 });
  expect(await trace()).toMatchObject({ open: 0, clock: { state: 'met' } });
});

test('every name that is in no register is told at once, and nothing is made', async () => {
  const documents = [{ id: 'manual', title: 'Manual', owner: 'nobody' }];
  const { status, json } = await add({
    id: 'other',
    customers: ['acme', 'none'],
    documents,
    readers: ['who'],
  });
  expect(status).toBe(422);
  expect(json.errors.map(({ path }) => path)).toEqual(['/customers/1', '/documents/0/owner', '/readers/0']);
  expect((await t.say('ann', 'GET', '/v1/regulations/other')).status).toBe(404);
});

test('its requirements are untested without a signed pack, and a customer sees no other’s', async () => {
  const regulation = 'with-requirements';
  await add({ id: regulation });
  const spec = { product: 'erp', key: 'UDI-1', title: 'UDI', module: 'inventory', risk: 'high', regulation };
  expect((await t.say('ann', 'POST', '/v1/requirements', { ...spec, regulation: 'none' })).status).toBe(422);
  await t.say('ann', 'POST', '/v1/requirements', spec);
  await t.say('ann', 'POST', '/v1/requirements', { ...spec, key: 'B-1', customer: 'bohai' });
  const { requirements } = (await t.say('owen', 'GET', `/v1/regulations/${regulation}`)).json;
  expect(requirements).toMatchObject([
    { key: 'UDI-1', sites: expect.arrayContaining([{ site: 'acme-shanghai', result: 'untested' }]) },
  ]);
  expect(JSON.stringify(requirements)).not.toContain('bohai');
});

test('a new change replaces a withdrawn one, at the sites that it names', async () => {
  const id = 'replaced';
  const [{ no }] = (await add({ id })).json.changes;
  await t.say('ann', 'POST', `/v1/changes/${no}/withdraw`, { reason: 'a duplicate' });
  const { json: next } = await t.say('ann', 'POST', '/v1/changes', {
    ...body().change,
    kind: 'configuration',
    risk: 'normal',
    title: 'UDI',
    reason: 'again',
    sites: ['acme-shanghai'],
    source: { type: 'regulation', id },
  });
  const { sites } = (await t.say('owen', 'GET', `/v1/regulations/${id}`)).json;
  expect(sites.filter(({ change }) => change !== 'withdrawn')).toMatchObject([
    { site: 'acme-shanghai', change: 'open', replacement: next.no },
  ]);
});

test('a customer sees what concerns it, and nobody else’s', async () => {
  expect((await t.say('bo', 'GET', '/v1/regulations')).json.items).toEqual([]);
  expect((await t.say('bo', 'GET', '/v1/regulations/udi-3')).status).toBe(404);
  expect((await t.say('sun', 'GET', '/v1/regulations/udi-3')).status).toBe(404);
});

test('the signatures of an upgrade to its release cover its change, unless they are fewer', async () => {
  const { store, scopeOf, clock } = t.world;
  const [id, lead, release] = ['by-upgrade', scopeOf('lead'), { product: 'mes', version: '2.0.0' }];
  const [own] = (await add({ id, release })).json.changes;
  const traced = async () => (await t.say('owen', 'GET', `/v1/regulations/${id}`)).json.sites;
  const ids = (await traced()).map(({ site }) => site);
  const [no, approval] = ['U-7', 'U-7.plan.1'];
  const opening = anUpgrade({ tenant: lead.tenant, no, customer: 'acme' }, clock.now);
  await store.upgrades.open(lead, opening);
  const sites = ids.map((site) => ({ site, customer: 'acme', wave: 1, from: '1.0.0', to: '2.0.0' }));
  await store.siteUpgrades.plan(lead.tenant, no, { planHash: opening.plan.hash, sites, reason: 'planned' });
  const content = {
    ...body().change,
    customer: 'acme',
    kind: 'upgrade',
    risk: 'normal',
    title: no,
    reason: no,
    sites: ids,
    modules: [],
    items: [],
    evidence: [],
    source: { type: 'upgrade', id: no },
  };
  const { record } = await store.changes.open(lead, {
    content,
    author: opening.record.author,
    openedAt: clock.now,
  });
  for (const step of [
    { name: 'ask', approval },
    { name: 'grant' },
    { name: 'execute', executor: { id: 'wu.tao', name: 'Wu Tao' } },
    { name: 'verify', checks: checkKinds.map((kind) => ({ kind, result: 'pass' })) },
    { name: 'close' },
  ])
    await store.changes.step(lead, record.no, step, { id: step.name, at: clock.now });
  const cover = (plan) =>
    coverRegulations(store, lead, { no, approval, plan: { release, risk: 'normal', ...plan } });

  expect(await cover({ risk: 'emergency' })).toEqual([]);
  expect(await cover({ release: { ...release, version: '1.9.0' } })).toEqual([]);
  expect(await traced()).toMatchObject(ids.map(() => ({ adopted: false })));

  expect(await cover({})).toMatchObject([{ id, impact: 'labels' }]);
  await followRegulation({ store, now: () => clock.now }, await store.regulations.get(lead, id));
  expect(await traced()).toMatchObject(ids.map(() => ({ adopted: true, replacement: record.no })));
  expect((await store.changes.get(lead, own.no)).state).toBe('withdrawn');
});
