import { moduleRow } from '@perennial/domain/customers/register/schema';
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { reducerFlow } from '../../../testing/reducer-flow.ts';
import { type Caller, morning, openWorld, type World } from '../../../testing/world.ts';

let world: World;
beforeAll(async () => {
  world = await openWorld();
});
afterAll(() => world.close());

type Result = {
  outcome: string;
  no: string;
  errors: { path: string; code: string }[];
  warnings: { messageCode: string }[];
};

const aTicket = (id: string, over: object = {}): object => ({
  source: 'zammad',
  id,
  title: '盘点差异',
  state: 'closed',
  customer: 'Acme',
  module: 'inventory',
  openedAt: '2019-03-04T09:00:00',
  closedAt: '2019-03-05T09:00:00+08:00',
  ...over,
});

const send = async (tickets: unknown[], more: object = {}, caller: Caller = 'lead'): Promise<Result[]> => {
  const { status, text } = await world.as(caller, 'POST', '/v1/tickets/import', {
    body: { tickets, ...more },
  });
  expect([status, text]).toEqual([200, expect.any(String)]);
  return JSON.parse(text).items;
};

const get = async (caller: Caller, path: string) => JSON.parse((await world.as(caller, 'GET', path)).text);
const search = async (caller: Caller, q: string): Promise<string[]> =>
  (await world.as(caller, 'GET', `/v1/search?q=${encodeURIComponent(q)}`)).json.items.map(({ no }) => no);

const sideEffects = () =>
  withClient(world.uri, async (client) => {
    const { jobs, deliveries, holdings, breaches, credits } = contextOf(client).rows;
    const [workflows, ...others] = await Promise.all([
      ...['start', 'notice'].map((kind) => jobs.countDocuments({ kind })),
      ...[deliveries, holdings, breaches, credits].map((rows) => rows.countDocuments()),
    ]);
    return { workflows, others: others.reduce((sum, count) => sum + count) };
  });

test('a closed ticket becomes readable, searchable history, and sets nothing off', async () => {
  const before = await sideEffects();
  const messages = [
    {
      at: '2019-03-04T11:00:00+08:00',
      author: 'li.wei@vendor.example',
      visibility: 'public',
      text: '已重算结存',
    },
    { at: '2019-03-04T10:00:00+08:00', author: 'Chen Jie', visibility: 'Public', text: '冷库也有' },
    { visibility: 'team', text: '怀疑人为改数' },
    { text: '需要复盘' },
  ];
  const [{ no = '' } = {}] = await send([
    aTicket('ERP-81', { customer: 'gamma', requester: { name: 'Chen Jie' }, messages }),
    aTicket('ERP-82', { messages }),
  ]);
  expect(await get('agent', `/v1/tickets/${no}`)).toMatchObject({
    state: 'closed',
    site: 'gamma-wuhan',
    clocks: [],
    next: [],
    openedAt: '2019-03-04T09:00:00.000+08:00',
    imported: { source: 'zammad', id: 'ERP-81' },
  });
  expect((await get('agent', `/v1/tickets/${no}/timeline`)).items).toMatchObject([
    { kind: 'opened' },
    { kind: 'message-received', visibility: 'public', actor: { name: 'Chen Jie' } },
    { kind: 'note-added', visibility: 'internal' },
    { kind: 'note-added', visibility: 'internal' },
    { kind: 'update-posted', actor: { id: 'li.wei' } },
    { kind: 'closed', at: '2019-03-05T09:00:00.000+08:00' },
  ]);
  expect((await get('agent', '/v1/tickets?customer=gamma&state=closed')).items).toMatchObject([{ no }]);
  expect(await search('agent', 'erp-81')).toEqual([no]);
  expect(await search('agent', '人为改数')).toHaveLength(2);
  expect([
    await search('acme', '人为改数'),
    await search('acme', 'ERP-81'),
    await search('bohai', '结存'),
  ]).toEqual([[], [], []]);
  expect(await search('acme', '结存')).toHaveLength(1);
  expect(await sideEffects()).toEqual(before);
  expect(await world.store.audit.verify('north', `ticket/${no}`)).toEqual({ events: 1 });
});

test('history from the contract’s term is in no report', async () => {
  await send([
    aTicket('in-term', { level: 'P1', openedAt: '2026-01-02T09:00:00', closedAt: '2026-01-04T09:00:00' }),
  ]);
  const period = { from: Date.parse('2026-01-01T00:00:00Z'), to: morning };
  const scope = world.scopeOf('lead');
  expect(await world.store.reports.promiseCounts(scope, period)).toEqual([]);
  expect(
    await world.store.reports.stories(scope, {
      contract: { id: 'acme-2026', customer: 'acme' },
      period,
      now: morning,
    }),
  ).toEqual([]);
});

test('an open ticket’s clocks start at the import', async () => {
  const before = await sideEffects();
  const open = { state: 'in-progress', level: 'P3', assignee: 'Li Wei', messages: [{ text: '排查中' }] };
  const [{ no = '' } = {}, uncovered] = await send([
    aTicket('open-1', open),
    aTicket('open-2', { ...open, customer: 'gamma' }),
  ]);
  expect(await get('agent', `/v1/tickets/${no}`)).toMatchObject({
    state: 'new',
    assignee: 'li.wei',
    group: 'wms',
    seq: 2,
    imported: { openedAt: '2019-03-04T09:00:00.000+08:00' },
    clocks: [
      {
        state: 'running',
        startedAt: '2026-01-05T09:00:00.000+08:00',
        dueAt: '2026-01-06T09:00:00.000+08:00',
      },
    ],
  });
  expect(uncovered?.errors).toMatchObject([{ code: 'noContract' }]);
  expect(await sideEffects()).toEqual({ ...before, workflows: (before.workflows ?? 0) + 1 });
  expect(await world.store.audit.verify('north', `ticket/${no}`)).toEqual({ events: 2 });
});

test('a dry run stores nothing, and repeated or concurrent imports store a ticket once', async () => {
  const batch = [aTicket('once', { title: '只导入一次' })];
  expect(await send(batch, { dryRun: true })).toEqual([{ outcome: 'closed', errors: [], warnings: [] }]);
  expect(await search('agent', '只导入')).toEqual([]);
  const both = (await Promise.all([send(batch), send(batch)])).flat();
  expect(both.map(({ outcome }) => outcome).sort()).toEqual(['closed', 'existing']);
  expect([both[0]?.no, both[1]?.no]).toEqual([...(await search('agent', '只导入')), both[0]?.no]);
  expect(await send([aTicket('once', { title: '改了标题' })])).toMatchObject([
    { outcome: 'existing', warnings: [{ messageCode: 'ticketImport.changedSince' }] },
  ]);
  const another = { title: '别的系统', openedAt: '2019-01-01T00:00:00Z' };
  expect(
    await send([aTicket('once', another), aTicket('once', { ...another, source: 'glpi' })]),
  ).toMatchObject([{ errors: [{ code: 'conflict' }] }, { outcome: 'closed' }]);
});

test('bad tickets are reported while good ones go in', async () => {
  const results = await send(
    [
      null,
      aTicket('b1', { customer: 'Nobody' }),
      aTicket('b2', { site: 'bohai-tianjin' }),
      aTicket('b3', { closedAt: '2019-01-01T00:00:00Z' }),
      aTicket('b4', { openedAt: '2062-01-01T00:00:00Z' }),
      aTicket('b5', { attachments: [{ name: 'a', sha256: 'a'.repeat(64) }] }),
      aTicket('b6', { title: '长'.repeat(255), module: 'Backend', assignee: 'Left Long Ago' }),
      aTicket('b6'),
    ],
    { defaults: { site: 'acme-shanghai', module: 'quality' } },
  );
  expect(results.map(({ errors, outcome }) => errors[0]?.path ?? outcome)).toEqual([
    '',
    '/customer',
    '/site',
    '/closedAt',
    '/openedAt',
    '/attachments',
    'closed',
    '/id',
  ]);
  expect(results[6]?.warnings.map(({ messageCode }) => messageCode)).toEqual([
    'ticketImport.moduleReplaced',
    'ticketImport.unknownAssignee',
  ]);
  expect(await get('agent', `/v1/tickets/${results[6]?.no}`)).toMatchObject({
    title: `${'长'.repeat(199)}…`,
    description: '长'.repeat(255),
    module: 'quality',
  });
});

test('only leads and administrators import and export', async () => {
  expect((await world.as('agent', 'POST', '/v1/tickets/import', { body: { tickets: [] } })).status).toBe(403);
  expect((await world.as('agent', 'GET', '/v1/ticket-export')).status).toBe(403);
  expect(await send([], {}, 'administrator')).toEqual([]);
  expect(
    (
      await world.as('lead', 'POST', '/v1/tickets/import', {
        body: { tickets: [], defaults: { site: 'nowhere' } },
      })
    ).status,
  ).toBe(422);
});

test('an export, imported by another vendor, exports the same; its own vendor skips it', async () => {
  await send([
    aTicket('trip', { tags: ['月结'], rating: 2, messages: [{ author: 'Zhao Min', text: '内部' }] }),
  ]);
  const body = {
    title: '本系统的工单',
    description: '说明',
    module: 'inventory',
    site: 'acme-shanghai',
    impact: 'user',
    urgency: 'low',
    requester: { name: 'Chen Jie' },
  };
  await world.as('agent', 'POST', '/v1/tickets', { body });
  const exportOf = async (caller: Caller): Promise<{ aliases: string[]; assignee?: string }[]> => {
    const items = [];
    for (let cursor: string | undefined = ''; cursor !== undefined;) {
      const page = await get(caller, `/v1/ticket-export?limit=3${cursor && `&cursor=${cursor}`}`);
      items.push(...page.items);
      cursor = page.nextCursor;
    }
    return items;
  };
  const north = await exportOf('lead');
  expect(new Set((await send(north)).map(({ outcome }) => outcome))).toEqual(new Set(['existing']));
  expect((await send(north, {}, 'otherLead')).flatMap(({ errors }) => errors)).toEqual([]);
  expect(await exportOf('otherLead')).toEqual(
    north.map((ticket) => ({ ...ticket, aliases: expect.arrayContaining(ticket.aliases) })),
  );
});

test.each(['', '?q=', '?q=%20', `?q=${'x'.repeat(1_001)}`, '?q=a&kind=person', '?q=a&limit=101'])(
  'search refuses bad query %#',
  async (query) => {
    expect((await world.as('agent', 'GET', `/v1/search${query}`)).status).toBe(422);
  },
);

test('an unknown assignee’s name is kept, and a hint yields to the master data', async () => {
  const messages = ['Zhou Yi', 'Li Wei'].map((author) => ({ author, fromHint: 'customer', text: '请看' }));
  const [{ no }] = await send([
    aTicket('hints', { module: undefined, moduleHint: '其他', assignee: 'Former Colleague', messages }),
  ]);
  expect((await get('agent', `/v1/tickets/${no}/timeline`)).items.slice(1, 3)).toMatchObject([
    { actor: { kind: 'customer' } },
    { actor: { id: 'li.wei' } },
  ]);
  expect([await search('agent', 'Colleague'), await search('acme', 'Colleague')]).toEqual([[no], []]);
});

test('a short name finds its module if only one fits, and any other name is kept in a note', async () => {
  const ownerGroup = (await get('lead', '/v1/registers/modules')).items[0].ownerGroup;
  const rows = [
    ['wages', '薪资管理'],
    ['payable', '往来应付'],
    ['receivable', '往来应收'],
    ['plant', '设备维修'],
  ].map(([id, nameZh]) => moduleRow.parse({ id, name: id, nameZh, ownerGroup }));
  await world.store.registers.put(world.scopeOf('lead'), 'modules', rows, 'test');
  for (const [name, module, isKept] of [
    ['薪资', 'wages', false],
    ['薪资模块', 'wages', false],
    ['设备', 'plant', false],
    ['往来', 'inventory', true],
    ['WA', 'inventory', true],
  ]) {
    const [{ no }] = await send([aTicket(`module-${name}`, { module: name })], {
      defaults: { module: 'inventory' },
    });
    expect(await get('agent', `/v1/tickets/${no}`)).toMatchObject({ module });
    const { text } = await world.as('agent', 'GET', `/v1/tickets/${no}/timeline`);
    expect(text.includes(`Former module: ${name}`)).toBe(isKept);
  }
});

test('a Zendesk ticket that was imported under the default source is not imported again', async () => {
  const [{ no }] = await send([aTicket('501', { source: 'import' })]);
  expect(await send([aTicket('501', { source: 'zendesk' })])).toMatchObject([{ outcome: 'existing', no }]);
});

const withdraw = (importId: string, more = {}, caller: Caller = 'lead') =>
  world.as(caller, 'POST', '/v1/ticket-imports/withdraw', {
    body: { importId, reason: 'wrong site', ...more },
  });

test('a withdrawal removes only its own import, notifies nobody, and allows another try', async () => {
  world.flow.answer = reducerFlow(world.store, () => world.clock.now).answer;
  const listed = async () => (await get('agent', '/v1/tickets?state=closed')).items;
  const [history, before] = [await listed(), await sideEffects()];
  const batch = [
    aTicket('w1', { title: '灭菌' }),
    aTicket('w2', { state: 'open', messages: [{ text: '排查中' }] }),
  ];
  const [closed, open] = await send(batch, { importId: 'wrong' });
  expect((await get('lead', '/v1/ticket-imports')).items).toContainEqual(
    expect.objectContaining({ id: 'wrong', tickets: 2 }),
  );
  expect((await withdraw('wrong', {}, 'otherLead')).status).toBe(404);
  expect((await withdraw('wrong', { dryRun: true })).json).toEqual({
    deleted: 1,
    cancelled: 1,
    remaining: 2,
  });
  expect((await withdraw('wrong')).json).toEqual({ deleted: 1, cancelled: 1, remaining: 0 });
  expect([await listed(), await search('agent', '灭菌')]).toEqual([history, []]);
  expect((await get('agent', `/v1/tickets/${open.no}`)).state).toBe('cancelled');
  expect((await world.as('acme', 'GET', `/v1/tickets/${open.no}`)).status).toBe(404);
  expect((await world.as('acme', 'GET', '/v1/tickets')).text).not.toContain(open.no);
  expect((await sideEffects()).others).toBe(before.others);
  expect(await world.store.audit.verify('north', `ticket/${closed.no}`)).toEqual({ events: 2 });
  expect(await send(batch)).toMatchObject([{ outcome: 'closed' }, { outcome: 'open' }]);
});

test('an import stays once a ticket has been worked on or linked to', async () => {
  world.flow.answer = reducerFlow(world.store, () => world.clock.now).answer;
  const [closed] = await send([aTicket('u1')], { importId: 'linked' });
  const [open] = await send([aTicket('u2', { state: 'open' })], { importId: 'worked' });
  await world.as('agent', 'POST', `/v1/tickets/${open.no}/link`, { body: { ticket: closed.no } });
  expect((await withdraw('linked')).json).toMatchObject({
    status: 409,
    detail: expect.stringContaining(closed.no),
  });
  expect((await withdraw('worked')).json).toMatchObject({
    status: 409,
    detail: expect.stringContaining(open.no),
  });
});
