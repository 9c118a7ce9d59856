import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';
import { afterAll, expect, test } from 'vitest';
import { openWorld } from '../../testing/world.ts';
import { requirementsInForce } from './queries/in-force.ts';
import { intendedUse } from './queries/intended-use.ts';
import { vendorResults } from './queries/vendor-results.ts';
import { requirementTemplate } from './sheet/template.ts';

const world = await openWorld();
afterAll(() => world.close());
const { store } = world;
const lead = world.scopeOf('lead');

const post = (by, path, body) => world.as(by, 'POST', `/v1/requirements${path}`, { body });
const importSheet = (product, raw, more = '') =>
  world.as('lead', 'POST', `/v1/requirements/import?product=${product}&reason=new${more}`, {
    raw,
    type: 'text/csv',
  });
const importSpecs = (product, ...requirements) =>
  post('lead', '/import?reason=new', { product, requirements });
const inForce = (product, ...customers) => requirementsInForce(store, lead, product, customers);
const aSpec = (over = {}) => ({
  key: 'URS-1',
  title: '批次追溯',
  module: 'inventory',
  risk: 'high',
  ...over,
});
const probe = { probe: { how: 'http', url: 'site:/lots', headers: { 'X-Token': 'hunter2' } } };
const manual = { instruction: 'Trace a lot', writes: false };
const warningsOf = ({ json }) => json.warnings.map(({ messageCode }) => messageCode.split('.')[1]);
const header = [
  '序号',
  '需求编号',
  '需求描述',
  '所属模块',
  '风险等级',
  '测试步骤',
  '预期结果',
  '是否写入数据',
];

test('previews and imports a workbook with a title, sections, merged cells, a row per test and a total', async () => {
  const rows = [
    ['用户需求清单'],
    header,
    ['一、库存'],
    ['1', 'ＵＲＳ-1', '批次追溯', 'Inventory', '高', '正向追溯', '列出客户', '否'],
    [null, null, null, null, null, '反向追溯', '列出供应商'],
    ['2', 'URS-2', '效期锁定', null, '中风险', '发货', '被拒绝', '是'],
    ['合计', '2'],
  ];
  const file = xlsxOf({
    sheets: { 需求: sheetOf(rows) },
    layout: '<mergeCells><mergeCell ref="D4:D6"/></mergeCells>',
  });
  const preview = await importSheet('book', file, '&dryRun=true');
  expect(warningsOf(preview)).toEqual(['unknownProduct', 'assumedWrites']);
  expect(await inForce('book')).toEqual([]);
  const twice = await Promise.all([importSheet('book', file), importSheet('book', file)]);
  expect(twice.map(({ json }) => json.items[0].change).sort()).toEqual(['created', 'unchanged']);
  expect(await inForce('book')).toMatchObject([
    { key: 'URS-1', module: 'inventory', risk: 'high', tests: [{ writes: false }, { writes: true }] },
    { key: 'URS-2', module: 'inventory', risk: 'medium', tests: [{ expected: { en: '被拒绝' } }] },
  ]);
});

test('lists every error by row, and stores nothing', async () => {
  const rows = [
    header,
    '1,A-1,a,m,高,s,e,否',
    '2,A-2,b,m,很高,s,e,否',
    '3,A-1,c,m,高,s,e,也许',
    '4,,d,m,低,s,e,否',
    '5,A-5,e,,低,s,e,否',
  ];
  const { json } = await importSheet('bad', rows.join('\n'));
  expect(json.errors.map(({ line, message }) => `${line} ${message.split(':')[0]}`)).toEqual([
    '3 风险等级',
    '4 需求描述',
    '4 是否写入数据',
    '5 需求编号',
    '6 所属模块',
  ]);
  expect(await inForce('bad')).toEqual([]);
});

test.each(['en', 'zh-CN'])('reads every column of the %s template', async (locale) => {
  const { json } = await importSheet('template', requirementTemplate(locale), '&dryRun=true');
  expect(json).toMatchObject({ ignored: [], items: [{ tests: 2 }, { tests: 1 }] });
});

test('warns in the reader’s language', async () => {
  const call = {
    raw: `清单\n${header}\n1,A-1,a,m,高,s,e,`,
    type: 'text/csv',
    headers: { 'accept-language': 'zh-CN' },
  };
  const { json } = await world.as('lead', 'POST', '/v1/requirements/import?product=zh&dryRun=true', call);
  expect([...json.warnings, ...json.ignored].map(({ message }) => /。$/.test(message))).toEqual(
    Array(5).fill(true),
  );
});

test('a re-import keeps probes, translations, lists and test ids', async () => {
  const title = { zh: '批次追溯', en: 'Lot trace' };
  await importSpecs(
    'again',
    aSpec({ title, tables: ['lot'], tests: [probe, manual] }),
    aSpec({ key: 'URS-2' }),
  );
  const reply = await importSheet(
    'again',
    `${header}\n1,urs-1,批次追溯,仓,低,New first,e,是\n,,,,,Trace a lot,e,`,
  );
  expect(warningsOf(reply)).toEqual(['unknownModules', 'keptProbes', 'notInFile']);
  const tests = [
    { probe: { kind: 'http', path: '/lots' } },
    { id: 'manual-2' },
    { id: 'manual-1', writes: false },
  ];
  expect(await inForce('again')).toMatchObject([
    { key: 'URS-1', title, risk: 'low', tables: ['lot'], tests },
    {},
  ]);
});

test.each([
  ['expect', { probe: { kind: 'sql', query: 'SELECT 1' } }],
  ['expect', { probe: { kind: 'sql', query: 'SELECT 1' }, expect: { min: 2, max: 1 } }],
  ['expect', { probe: { how: 'command', script: 'true' }, writes: false }],
  ['writes', { probe: { kind: 'command', run: 'true' }, expect: { equals: '1' } }],
  ['writes', { probe: { kind: 'http', path: '/', body: '{}' } }],
  ['writes', { probe: { kind: 'webhook', url: 'https://ci.example/run' } }],
])('a probe needs %s: %j', async (field, one) => {
  const { json } = await importSpecs('probes', aSpec({ tests: [one] }));
  expect(json.errors).toMatchObject([{ path: `/requirements/0/tests/0/${field}` }]);
});

test('a customer owns its requirements, and sees no probe and nothing of another customer', async () => {
  const product = 'own';
  const owner = {
    id: 'owen',
    name: 'Owen',
    customer: 'acme',
    roles: ['customer-owner'],
    groups: [],
    locale: 'zh-CN',
    timeZone: 'UTC',
    contacts: { email: 'owen@acme.example' },
  };
  await store.registers.put(lead, 'people', [owner], undefined);
  const [vendors] = (await importSpecs(product, aSpec({ tests: [probe] }))).json.items;
  const add = (by, over) => post(by, '', aSpec({ product, key: 'OWN-1', tests: [manual], ...over }));
  const step = async (by, { id }, action, body = {}) =>
    (await post(by, `/${id}/${action}`, { ...body, reason: '补充' })).status;
  for (const over of [
    { tests: [probe] },
    { tests: [{ case: '*' }] },
    { key: 'urs-1' },
    { customer: 'bohai' },
    { product: 'none' },
  ])
    expect((await add('acme', over)).status).toBe(422);
  const [own] = (await add('acme')).json.items;
  expect((await add('bohai', { title: 'Of Bohai' })).status).toBe(201);
  expect((await add('lead')).status).toBe(422);
  expect((await add('acme', { risk: 'low' })).status).toBe(422);
  expect([await step('acme', vendors, 'edit'), await step('acme', vendors, 'retire')]).toEqual([403, 403]);
  expect([await step('lead', own, 'edit', { risk: 'low' }), await step('lead', own, 'retire')]).toEqual([
    422, 403,
  ]);
  expect((await importSpecs(product, aSpec({ key: 'OWN-1', customer: 'acme', risk: 'low' }))).status).toBe(
    422,
  );

  expect(await step('lead', own, 'edit', { tests: [manual, probe] })).toBe(200);
  expect((await store.deliveries.list(lead, { ticket: product, limit: 9 })).items).toMatchObject([
    {
      address: 'owen@acme.example',
      payload: { text: expect.stringContaining('OWN-1 批次追溯（修改项：测试）') },
    },
  ]);
  expect(await step('acme', own, 'edit', { risk: 'low', tests: [] })).toBe(200);
  const { json, text } = await world.as('acme', 'GET', `/v1/requirements?product=${product}`);
  expect(json.items).toMatchObject([{ key: 'URS-1' }, { key: 'OWN-1', tests: [{ kind: 'probe' }] }]);
  expect(text).not.toMatch(/hunter2|bohai/i);

  for (const status of [200, 422])
    expect(await step('lead', own, 'edit', { removeTest: 'probe-1' })).toBe(status);
  expect(await step('acme', own, 'retire')).toBe(200);
  expect(await inForce(product, 'acme')).toHaveLength(1);
  expect(await step('acme', own, 'reopen')).toBe(200);
  expect(await inForce(product, 'acme')).toHaveLength(2);
});

test('a customer’s intended use takes precedence until it is removed', async () => {
  await importSpecs('use', aSpec());
  const put = (by, text) =>
    world.as(by, 'PUT', '/v1/intended-uses', { body: { product: 'use', text, reason: 'new' } });
  const of = async (customer) => (await intendedUse(store, lead, 'use', customer)).en;
  await put('lead', 'Stock');
  await put('acme', 'Implants');
  expect([await of('acme'), await of('bohai')]).toEqual(['Implants', 'Stock']);
  expect((await world.as('bohai', 'GET', '/v1/requirements')).text).not.toContain('Implants');
  await put('acme', null);
  expect(await of('acme')).toBe('Stock');
});

test('adopting the starters again undoes no edit and no retirement', async () => {
  const { items } = (await post('lead', '/adopt', { product: 'start' })).json;
  await post('lead', `/${items[0].id}/retire`, { reason: 'not ours' });
  await post('lead', `/${items[1].id}/edit`, { risk: 'low', reason: 'ours' });
  await post('lead', '/adopt', { product: 'start' });
  const specs = await inForce('start');
  expect([specs.length, specs[0].risk, specs[0].tests.length]).toEqual([14, 'low', 1]);
});

test('a release keeps each JUnit file once, and shows a customer only its own tests', async () => {
  const release = { product: 'tested', version: '1.0.0' };
  await world.as('lead', 'POST', '/v1/releases', {
    body: { ...release, kind: 'feature', title: 't', notes: 'n', from: '*' },
  });
  await importSpecs(
    'tested',
    aSpec({ tests: [{ case: 'trace' }, { case: 'absent' }] }),
    aSpec({ key: 'B-1', customer: 'bohai', tests: [{ case: 'bohai' }] }),
  );
  const path = '/v1/releases/tested@1.0.0/junit';
  for (const inner of ['<failure/>', '', '<failure/>']) {
    const raw = `<testsuite><testcase name="trace">${inner}</testcase><testcase name="bohai @req:X-1"><skipped/></testcase></testsuite>`;
    expect((await world.as('lead', 'POST', path, { raw, type: 'application/xml' })).status).toBe(201);
  }
  expect(await vendorResults(store, lead, release, await inForce('tested'))).toMatchObject([
    { verdict: 'failed' },
    { verdict: 'passed' },
  ]);
  expect((await world.as('lead', 'GET', path)).json).toMatchObject({
    tests: [{ state: 'missing' }, { state: 'inconclusive' }, { state: 'retested' }],
    uncounted: [{ key: 'X-1', cause: 'unknown' }],
  });
  expect((await world.as('acme', 'GET', path)).text).not.toContain('bohai');
});
