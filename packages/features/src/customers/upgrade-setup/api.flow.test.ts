import { readYaml } from '@perennial/domain/input/yaml/edit';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openReasons, type ReasonsWorld } from '../../testing/reasons/world.ts';

let r: ReasonsWorld;
beforeAll(async () => {
  r = await openReasons();
});
afterAll(() => r.close());

const send = (method, path, body?) =>
  r.world.as(undefined, method, `/v1/${path}`, {
    body,
    headers: { 'authorization': `Bearer ${r.secretOf('lei')}`, 'x-reason': 'test' },
  });
const call = async (...request) => {
  const { status, json } = await send(...request);
  expect(status, JSON.stringify(json)).toBeLessThan(300);
  return json;
};

/** Each test has a product of its own, whose name begins its sites' IDs. */
const aProduct = async (product, sites) => {
  const define = (install, more = {}) =>
    call('POST', 'products', {
      product,
      engine: 'postgresql',
      commands: { version: 'cat VERSION', stop: './stop', start: './start', install },
      monitors: [{ id: 'web', name: 'ERP', probe: { how: 'http', url: 'site:/' } }],
      ...more,
    });
  const rowOf = ([name, { version = '1.0', ...row }]) => ({
    id: `${product}-${name}`,
    name,
    customer: 'acme',
    url: 'https://erp.example',
    connection: 'secret:DB',
    target: { kind: 'script', folder: '/srv/erp' },
    installed: [{ product, version }],
    maintenance: { weekly: [{ days: ['sat'], from: '20:00', to: '24:00' }] },
    ...row,
  });
  const addSites = (rows) =>
    call('PUT', 'registers/sites', { rows: Object.entries(rows).map(rowOf), reason: 'test' });
  await define('./install');
  await addSites(sites);
  for (const version of ['1.1', '1.2'])
    await call('POST', 'releases', {
      product,
      version,
      kind: 'feature',
      title: `效期: #${version}`,
      notes: 'n',
      from: '1.0',
    });
  const path = (version, query = '') => `releases/${product}@${version}/upgrade-draft${query}`;
  return {
    define,
    addSites,
    draft: async (...what) => {
      const draft = await call('GET', path(...what));
      return { ...draft, plan: readYaml(draft.text) };
    },
    refusal: async (...what) => (await send('GET', path(...what))).json.errors[0].message,
  };
};
const stg = { staging: true };

test('a first draft has every site that can take the release, and names the others', async () => {
  const { draft, refusal } = await aProduct('one', {
    stg,
    a: {},
    b: {},
    done: { version: '1.1' },
    old: { version: '0.9' },
    shut: { maintenance: undefined },
    unconnected: { target: undefined, url: undefined, connection: undefined },
  });
  const { plan, text, leftOut } = await draft('1.1');
  expect(plan).toMatchObject({
    reason: '效期: #1.1',
    select: { sites: ['one-a', 'one-b'] },
    rehearsal: { site: 'one-stg' },
    waves: [{ take: { count: 1 } }, { take: { rest: true } }],
  });
  expect(leftOut.map(({ site }) => site)).toEqual(['one-old', 'one-shut', 'one-unconnected']);
  expect(leftOut[0].why).toContain('0.9');
  const { no } = await call('POST', 'upgrades', { plan: text });
  expect(await refusal('1.1')).toContain(`already in upgrade ${no}`);
  expect(await refusal('1.1', '?sites=nowhere')).toContain('nowhere');
});

test('what the change notice quotes is in the customers’ language, or in the author’s if they differ', async () => {
  const rows = [
    { id: 'chinese', name: '康达', locale: 'zh-CN' },
    { id: 'english', name: 'Brandt', locale: 'en' },
  ];
  await call('PUT', 'registers/customers', { rows, reason: 'test' });
  const { draft } = await aProduct('lang', { stg, zh: { customer: 'chinese' }, en: { customer: 'english' } });
  const impactAt = async (sites) => (await draft('1.1', `?sites=${sites}`)).plan.impact;
  expect(await impactAt('lang-zh')).toBe('升级期间系统暂停使用。');
  expect(await impactAt('lang-en')).toContain('unavailable');
  expect(await impactAt('lang-zh,lang-en')).toContain('unavailable');
});

test('the next draft keeps the routine, and nothing that belonged to one release', async () => {
  const { draft, define, addSites } = await aProduct('two', { stg, a: {}, b: {}, c: {} });
  const { no } = await call('POST', 'upgrades', {
    plan: {
      ...(await draft('1.1')).plan,
      select: { except: ['two-c'] },
      waves: [
        { name: 'B', take: { sites: ['two-b'] }, soakMs: 1_000 },
        { name: 'A', take: { sites: ['two-a'] } },
      ],
      soakMs: '10m',
      mayChange: { tables: ['stock'] },
    },
  });
  await addSites({ a: { version: '1.2' }, new: {} });
  await define('./install --new');
  const { plan, basedOn, leftOut } = await draft('1.2');
  expect(basedOn).toBe(no);
  expect(plan).toMatchObject({
    soakMs: '10m',
    select: { sites: ['two-b', 'two-new'], except: ['two-c'] },
    waves: [{ name: 'B', soakMs: 1_000 }, { take: { rest: true } }],
  });
  expect(plan).not.toHaveProperty('mayChange');
  expect(leftOut).toEqual([{ site: 'two-c', why: expect.stringContaining(no) }]);
  expect((await draft('1.2', '?sites=two-c')).plan.select).toEqual({ sites: ['two-c'] });
  const next = await call('POST', 'upgrades', { plan });
  expect((await call('GET', `upgrades/${next.no}/plan`)).plan.recipe.apply[0].run).toBe('./install --new');
});

test('a site is left out until its second account set is covered, which also settles it for its neighbour', async () => {
  const { draft, refusal, define } = await aProduct('sets', { stg, a: {}, b: {} });
  const items = ['a', 'a_002', 'b'].map((name) => ({ kind: 'databases', name }));
  for (const database of ['a', 'b'])
    await r.world.store.siteSurveys.put({
      tenant: r.lead.tenant,
      site: `sets-${database}`,
      customer: 'acme',
      release: 'sets@1.0',
      at: 1,
      staging: false,
      home: { server: 'sets', database },
      cover: {},
      // From an earlier product file.
      claims: database === 'b' ? ['a_002'] : [],
      items,
      unknown: [],
    });
  expect(await refusal('1.1')).toContain('A rollback would miss a_002');
  await define('./install', { cover: { databases: ['{db}_0*'] } });
  expect((await draft('1.1')).plan.select.sites).toEqual(['sets-a', 'sets-b']);
});

test('a draft never waives the rehearsal by itself', async () => {
  const { refusal } = await aProduct('three', { a: {} });
  expect(await refusal('1.1')).toContain('Connect a staging site');
});

test('the set-up says what the caller may do, and from which version a release is rehearsed', async () => {
  await aProduct('four', { stg, a: { version: '1.0.5', target: { kind: 'agent', id: 'absent' } } });
  const { steps, products, sites } = await call('GET', 'upgrade-setup');
  expect(steps).toContainEqual({ step: 'product', done: true, permitted: true });
  expect(steps.find(({ step }) => step === 'qa').permitted).toBe(false);
  expect(products).toContainEqual({ id: 'four', name: 'four', from: '1.0' });
  expect(sites.find(({ id }) => id === 'four-a')).toMatchObject({ connected: true, agentSilent: true });
});
