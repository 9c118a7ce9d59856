import { personRow } from '@perennial/domain/customers/register/schema';
import { aRelease } from '@perennial/domain/delivery/release/testing/a-release';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { aBody } from '../../testing/tenant.ts';
import { morning, openWorld, type World } from '../../testing/world.ts';
import { remindOfArticles } from './actions/notify.ts';
import { png } from './testing/access-cases.ts';

let world: World;
beforeAll(async () => {
  world = await openWorld();
  const lead = personRow.parse({
    id: 'sun.li',
    name: 'Sun Li',
    roles: ['lead'],
    contacts: { email: 'sun.li@vendor.example' },
  });
  await world.store.registers.put(world.scopeOf('lead'), 'people', [lead], undefined);
});
afterAll(() => world.close());

const get = async (as, path) => (await world.as(as, 'GET', path)).json;
const post = (as, path, body) => world.as(as, 'POST', path, { body });
const content = (over) => ({ title: '标签打印乱码', body: '重新安装字体', visibility: 'public', ...over });
const draft = async (over) => (await post('agent', '/v1/articles', content(over))).json;
const step = async (as, no, name, body) =>
  post(as, `/v1/articles/${no}/${name}`, {
    rev: (await get('lead', `/v1/articles/${no}`)).editorial.rev,
    ...body,
  });
const release = async (no, body) => {
  await step('agent', no, 'submit');
  return step('lead', no, 'publish', body);
};
const published = async (over) => (await release((await draft(over)).no)).json;
const listed = async (as, query) =>
  (await get(as, `/v1/articles?${new URLSearchParams(query)}`)).items.map(({ no }) => no);
const found = async (as, q) =>
  (await get(as, `/v1/search?${new URLSearchParams({ q, kind: 'article' })}`)).items.map(({ no }) => no);
const mailAbout = async (no) =>
  (await world.store.deliveries.list(world.scopeOf('lead'), { ticket: no, limit: 20 })).items.map(
    ({ payload }) => payload.subject,
  );

test('customers read only the reviewed revision, and staff see every one', async () => {
  const { no } = await draft({ body: '检查色带是否装反' });
  expect([await found('acme', '色带'), await found('agent', '色带')]).toEqual([[], [no]]);
  expect((await world.as('acme', 'GET', `/v1/articles/${no}`)).status).toBe(404);
  expect((await step('lead', no, 'publish')).json).toMatchObject({
    code: 'revision.illegalStep',
    allowed: ['submit', 'discard'],
  });
  expect((await release(no)).json).toMatchObject({ state: 'published', reviewOn: '2027-01-05' });

  await step('agent', no, 'edit', content({ body: '更换碳粉', visibility: 'internal', summary: '新机型' }));
  await step('agent', no, 'submit');
  const read = await world.as('acme', 'GET', `/v1/articles/${no}`);
  expect(read.json.body).toBe('检查色带是否装反');
  expect(read.text).not.toMatch(/碳粉|editorial|pending|owner/);
  expect([await found('bohai', '色带'), await found('bohai', '碳粉')]).toEqual([[no], []]);
  expect(await listed('lead', { state: 'in-review' })).toEqual([no]);

  await step('lead', no, 'publish');
  expect([await found('acme', '色带'), await found('acme', '碳粉'), await found('lead', '碳粉')]).toEqual([
    [],
    [],
    [no],
  ]);
  await step('lead', no, 'withdraw', { reason: '已停产' });
  expect(await found('lead', '碳粉')).toEqual([]);
  expect(await listed('lead', { state: 'withdrawn' })).toEqual([no]);
  expect((await get('agent', `/v1/articles/${no}/revisions`)).items).toMatchObject([
    { number: 2, state: 'withdrawn', edited: { note: '新机型' } },
    { number: 1, state: 'superseded', content: { body: '检查色带是否装反' } },
  ]);
});

test('nobody publishes their own edit, or one that they have not seen', async () => {
  const { no } = await draft();
  const seen = (await step('agent', no, 'submit')).json.editorial.rev;
  expect((await step('agent', no, 'publish')).status).toBe(403);
  expect((await step('lead', no, 'edit', content({ body: '改写' }))).json.pending).toBe('draft');
  expect((await post('agent', `/v1/articles/${no}/edit`, { ...content(), rev: seen })).json.code).toBe(
    'revision.conflict',
  );
  expect((await release(no)).json.code).toBe('revision.ownWork');
  expect((await post('administrator', `/v1/articles/${no}/publish`, { rev: seen })).json.code).toBe(
    'revision.conflict',
  );
  const returned = await step('administrator', no, 'return', { reason: '请补充步骤' });
  expect(returned.json.editorial.latest).toMatchObject({ state: 'draft', reviewed: { note: '请补充步骤' } });
  expect(await mailAbout(no)).toContainEqual(expect.stringMatching(/待审核|Review requested/));
});

test('a discarded draft leaves the published revision', async () => {
  const { no } = await published();
  await step('agent', no, 'edit', content({ body: '不要了' }));
  const { json } = await step('agent', no, 'discard');
  expect(json).toMatchObject({
    state: 'published',
    body: '重新安装字体',
    editorial: { allowed: ['withdraw'] },
  });
});

test('personal details stop a public article until the reviewer accepts them', async () => {
  const { no, editorial } = await draft({ body: 'Acme 的问题请拨 13812345678' });
  expect(editorial.findings).toEqual([
    { kind: 'phone', text: '13812345678' },
    { kind: 'customer', text: 'Acme' },
  ]);
  expect((await release(no)).json.code).toBe('article.personalDetails');
  expect((await step('lead', no, 'publish', { acceptFindings: true })).json.state).toBe('published');
  const trail = await world.store.audit.stream(world.scopeOf('lead'), `article/${no}`, { limit: 9 });
  expect(trail.items.map(({ action }) => action)).toEqual([
    'article.created',
    'article.submitted',
    'article.publishedWithFindings',
  ]);
});

test('a customer gets an image only while the published revision shows it', async () => {
  const upload = async (raw) =>
    (await world.as('agent', 'POST', '/v1/attachments', { raw, type: 'application/octet-stream' })).json
      .sha256;
  const [image, svg] = [await upload(new Uint8Array(png)), await upload('<svg onload="alert(1)"/>')];
  for (const sha256 of [svg, 'a'.repeat(64)])
    expect((await draft({ body: `![](attachment:${sha256})` })).errors).toMatchObject([
      { path: '/body', code: 'image' },
    ]);
  const { no } = await published();
  await step('agent', no, 'edit', content({ body: `![](attachment:${image})` }));
  const status = async (as) => (await world.as(as, 'GET', `/v1/articles/${no}/images/${image}`)).status;
  expect([await status('acme'), await status('agent')]).toEqual([404, 200]);
  await release(no);
  expect(await status('acme')).toBe(200);
  const ticket = (await post('acme', '/v1/tickets', aBody())).json.no;
  expect((await published({ body: `![](attachment:${image})`, ticket })).code).toBe(
    'article.personalDetails',
  );
});

test('lists filter by module, version, role and language, and page', async () => {
  const role = { roles: ['叉车司机'], language: 'en' };
  const [old, recent] = [
    await published({ ...role, versions: '<2', modules: ['inventory'] }),
    await published({ ...role, versions: '2.1' }),
  ];
  const where = (query) => listed('acme', { role: '叉车司机', language: 'en', ...query });
  expect(await where({ version: 'V2.1.3' })).toEqual([recent.no]);
  expect(await where({ version: '1.9' })).toEqual([old.no]);
  expect(await where({ module: 'finance' })).toEqual([recent.no]);
  expect(await where({ role: '会计' })).toEqual([]);
  const first = await get('acme', '/v1/articles?language=en&limit=1');
  expect([first.items[0].no, ...(await where({ cursor: first.nextCursor }))]).toEqual([recent.no, old.no]);
  expect((await draft({ modules: ['nowhere'] })).errors).toMatchObject([{ path: '/modules/0' }]);
});

test('a repeated request creates one article', async () => {
  const create = (over) =>
    world.as('agent', 'POST', '/v1/articles', {
      body: content(over),
      headers: { 'Idempotency-Key': 'once' },
    });
  const [first, second] = await Promise.all([create(), create()]);
  expect(second.json.no).toBe(first.json.no);
  expect((await create({ title: 'other' })).status).toBe(409);
});

test('a release flags the articles of its modules until somebody confirms them', async () => {
  const [affected, other] = [await published({ modules: ['inventory'] }), await published()];
  const add = (over) =>
    world.as('lead', 'POST', '/v1/releases', {
      body: aRelease({ product: 'wms', modules: ['inventory'], ...over }),
      headers: { 'X-Reason': 'ready' },
    });
  expect((await add({ modules: ['inventroy'] })).json.errors).toMatchObject([{ path: '/modules/0' }]);
  await add({ state: 'draft' });
  expect(await listed('lead', { needsReview: 'true' })).toEqual([]);
  const { version } = (await add()).json;
  const flagged = () => listed('lead', { release: `wms@${version}` });
  expect(await flagged()).toContain(affected.no);
  expect(await flagged()).not.toContain(other.no);
  expect((await step('agent', affected.no, 'confirm', { reviewOn: '2026-01-05' })).status).toBe(422);
  expect((await step('agent', affected.no, 'confirm')).json).toMatchObject({
    needsReview: false,
    releases: [],
  });
  await add();
  expect(await flagged()).not.toContain(affected.no);
});

test('an article past its review date is listed, and its owner is reminded weekly', async () => {
  const { no } = (await release((await draft()).no, { reviewOn: '2026-01-06' })).json;
  const remindersAfter = async (days) => {
    world.clock.now = morning + days * 86_400_000;
    await remindOfArticles({ store: world.store, now: () => world.clock.now });
    world.clock.now = morning;
    return (await mailAbout(no)).filter((subject) => /待复审|Review due/.test(subject)).length;
  };
  expect([
    await remindersAfter(0),
    await remindersAfter(1),
    await remindersAfter(7),
    await remindersAfter(8),
  ]).toEqual([0, 1, 1, 2]);
  world.clock.now = Date.parse('2026-01-06T00:00:00+08:00');
  expect(await listed('lead', { needsReview: 'true' })).toContain(no);
  world.clock.now = morning;
});

test('"this solved it" counts each person once, and searches without results are listed', async () => {
  const { no } = await published();
  for (const as of ['acme', 'acme', 'bohai']) await post(as, `/v1/articles/${no}/solved`, {});
  expect((await get('agent', `/v1/articles/${no}`)).solved).toBe(2);
  for (const [as, q] of [
    ['acme', 'Zebra'],
    ['acme', 'Zebra ZT411'],
    ['agent', 'ｚｅｂｒａ zt411'],
  ])
    await found(as, q);
  const { items } = await get('agent', '/v1/search-misses');
  expect(items.filter(({ query }) => query.startsWith('zebra'))).toMatchObject([
    { query: 'zebra zt411', count: 2, byCustomers: 1 },
  ]);
});

test('a solved ticket becomes a draft without its notes, and is suggested for the next one', async () => {
  const open = async (over) =>
    (await post('acme', '/v1/tickets', aBody({ requester: { name: '周敏' }, ...over }))).json.no;
  const no = await open({
    title: '灭菌批次无法放行',
    description: '周敏：点击 *放行* 报错\n电话 13912345678',
  });
  expect((await world.as('agent', 'GET', `/v1/tickets/${no}/article-draft`)).status).toBe(409);
  const { record } = await world.store.tickets.get(world.scopeOf('lead'), no);
  const event = (seq, kind, visibility, text) => ({
    seq,
    kind,
    visibility,
    data: { text },
    at: morning,
    notedAt: morning,
    actor: world.scopeOf('agent').actor,
    changes: [],
  });
  await world.store.tickets.flush({
    workflowId: `ticket/north/${no}`,
    runId: 'run',
    archive: false,
    record: {
      ...record,
      state: 'resolved',
      fix: { summary: '补录生物指示剂结果', checks: [] },
      rev: 9,
      seq: 3,
    },
    events: [event(2, 'update-posted', 'public', '请重试'), event(3, 'note-added', 'internal', '客户欠费')],
  });
  const proposed = await get('agent', `/v1/tickets/${no}/article-draft`);
  expect(proposed.content.body).toBe(
    '## 问题现象\n\n周敏：点击 \\*放行\\* 报错\n电话 13912345678\n\n## 解决方法\n\n补录生物指示剂结果\n\n请重试',
  );
  expect(proposed.findings.map(({ text }) => text)).toEqual(['13912345678', '周敏']);

  const article = await published({ title: proposed.content.title, body: '补录生物指示剂结果', ticket: no });
  const next = await open({ title: '灭菌批次放行不了', description: '今天上午开始的，比较着急' });
  expect(await get('agent', `/v1/tickets/${next}/similar`)).toMatchObject({
    tickets: [{ no, snippet: '请重试' }],
    articles: [{ no: article.no }],
  });
  const suggested = async (q) =>
    (await get('bohai', `/v1/article-suggestions?${new URLSearchParams({ q })}`)).items.map((hit) => hit.no);
  expect([
    await suggested('灭菌以后批次不能放行'),
    await suggested('财务月结的时候凭证无法生成，请尽快处理'),
  ]).toEqual([[article.no], []]);
});
