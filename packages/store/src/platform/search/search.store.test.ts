import { personRow } from '@perennial/domain/customers/register/schema';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Role, Scope } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { contextOf } from '../../core/bulk-client.ts';
import { openClient } from '../../core/client.ts';
import { everyItem } from '../../every-item.ts';
import { maxWaitMs, paced } from './paced.ts';
import { pendingChanges } from './pending.ts';
import type { ArticleDocument, SearchQuery } from './port.ts';
import { decodeTerm, hashOf } from './postings.ts';
import { indexJob, putArticleDocument, queueErased, removeArticleDocument } from './queue.ts';

const uri = freshDatabase();
const store = openStore({ uri });
const client = openClient(uri, { serverSelectionTimeoutMs: 3_000, maxPoolSize: 4 });
const { rows, transact } = contextOf(client);
beforeAll(() => store.ensureIndexes());
afterAll(() => Promise.all([store.close(), client.close()]));

const indexAll = async (): Promise<void> => {
  while (await store.search.index());
};

const vendor = () => {
  const tenant = freshName('search');
  const as = (role: Role, customer?: string): Scope => ({
    tenant,
    requestId: 'test',
    ...(customer ? { customer } : {}),
    actor: { id: 'li-wei', kind: 'person', role },
  });
  const records = new Map<string, TicketRecord>();
  const open = async (title: string, description = '', customer = 'acme'): Promise<string> => {
    const ticket = aTicket({ tenant, number: await store.tickets.nextNumber(tenant), openedAt: 1_000 });
    const context = { ...ticket.record.context, dataScope: `单据 RK${ticket.record.number}Q` };
    const record = { ...ticket.record, title, description, customer, context };
    const start = { workflowId: `ticket/${tenant}/${record.no}`, input: {} };
    await store.tickets.open(as('agent'), { record, event: ticket.event, start });
    records.set(record.no, record);
    return record.no;
  };
  const post = async (
    no: string,
    text: string,
    visibility: TicketEvent['visibility'],
    archive = false,
  ): Promise<void> => {
    const old = records.get(no);
    if (!old) throw new Error(`no ticket ${no}`);
    const record: TicketRecord = {
      ...old,
      seq: old.seq + 1,
      rev: old.rev + 1,
      state: archive ? 'closed' : old.state,
    };
    const event: TicketEvent = {
      seq: record.seq,
      at: 2_000,
      notedAt: 2_000,
      actor: as('agent').actor,
      visibility,
      data: { text },
      changes: [],
      kind: visibility === 'public' ? 'update-posted' : 'note-added',
    };
    await store.tickets.flush({
      workflowId: `ticket/${tenant}/${no}`,
      runId: 'run',
      record,
      events: [event],
      archive,
    });
    records.set(no, record);
  };
  const article = (no: string, title: string, text: string, visibility: ArticleDocument['visibility']) =>
    transact((session) => putArticleDocument(rows, session, { tenant, no, title, text, visibility }));
  const find = async (q: string, scope = as('agent'), more: Partial<SearchQuery> = {}): Promise<string[]> =>
    (await store.search.query(scope, { q, limit: 10, ...more })).map(({ no }) => no);
  return { tenant, as, open, post, article, find };
};

describe.each([
  ['before the indexer has run', async () => undefined],
  ['from segments', indexAll],
])('%s', (_, settle) => {
  const { as, open, post, article, find } = vendor();
  beforeAll(async () => {
    await open('供应商对账单金额不符', '批号 LOT20260315A07 的入库单重复，报 ORA-01555。');
    await open(
      'Label printer drops batteries',
      'UDI (01)06901234567892(17)261231(10)B77X raises NullPointerException',
    );
    await open('效期预警未发送', '参见 T-1001。批号 LOT20260316A07，错误 ORA 00060', 'globex');
    await post('T-1001', '怀疑是客户私自修改了触发器', 'internal');
    await post('T-1001', '已重建物化视图，请确认', 'public', true);
    await article('K-1001', '如何重建物化视图', '先停止定时任务。', 'public');
    await article('K-1002', '触发器排查手册', '仅供内部使用。', 'internal');
    await settle();
  });

  test.each([
    ['对账', ['T-1001']],
    ['账', ['T-1001']],
    ['ora-01555', ['T-1001']],
    ['ＯＲＡ－０１５５５', ['T-1001']],
    ['01555', ['T-1001']],
    ['ORA-00060', ['T-1003']],
    ['0315a', ['T-1001']],
    ['LOT20260316A07', ['T-1003']],
    ['LOT20260317A07', []],
    ['06901234567892', ['T-1002']],
    ['01069012345678921726123110B77X', ['T-1002']],
    ['(17)261231', ['T-1002']],
    ['RK1002Q', ['T-1002']],
    ['battery', ['T-1002']],
    ['pointer', ['T-1002']],
    ['T-1001', ['T-1001', 'T-1003']],
    ['物化视图', ['K-1001', 'T-1001']],
    ['为什么效期的预警邮件一直没有发送？', ['T-1003']],
    ['金发', []],
    ['警告没送达吗', []],
    ['预计的警告为什么没送？', ['T-1003']],
    ['.* $where {"$ne":1} \\', []],
  ])('%s finds %j', async (q, expected) => {
    expect(await find(q)).toEqual(expected);
  });

  test('the snippet is the matching message as it was typed', async () => {
    expect(await store.search.query(as('agent'), { q: '物化视图', kind: 'ticket', limit: 5 })).toEqual([
      { kind: 'ticket', no: 'T-1001', title: '供应商对账单金额不符', snippet: '已重建物化视图，请确认' },
    ]);
  });

  test('a customer finds no internal note, internal article or ticket of another customer', async () => {
    const acme = as('customer', 'acme');
    expect(await find('触发器')).toEqual(['K-1002', 'T-1001']);
    expect(await find('触发器', acme)).toEqual([]);
    expect(await find('效期预警 T-1003', acme)).toEqual([]);
    expect(await find('物化视图', as('customer', 'globex'))).toEqual(['K-1001']);
    expect(
      JSON.stringify(await store.search.query(acme, { q: '对账 私自修改了触发器', limit: 5 })),
    ).not.toContain('私自');
  });

  test('roles, periods, tenants and filters narrow the results', async () => {
    expect(await find('对账', as('security-administrator'))).toEqual([]);
    expect(await find('对账', as('customer'))).toEqual([]);
    expect(await find('对账', { ...as('auditor'), period: { from: 5_000, to: 9_000 } })).toEqual([]);
    expect(await find('对账', vendor().as('agent'))).toEqual([]);
    expect(await find('批号', as('agent'), { solvedOnly: true })).toEqual(['T-1001']);
    expect(await find('批号', as('agent'), { exclude: 'T-1001' })).toEqual(['T-1003']);
    expect(await find('批号 入库单重复', as('agent'), { minCoverage: 0.5 })).toEqual(['T-1001']);
  });
});

/** As if they were from before the index. */
const forgetChanges = async (tenant) => {
  await rows.events.updateMany({ tenant }, { $unset: { unindexed: 1 } });
  await rows.jobs.deleteMany({ tenant, kind: 'index' });
};

test('hidden text does not change the order of a customer’s results', async () => {
  const { as, open, post, find } = vendor();
  await open('alpha', 'one two');
  await open('beta', 'one two three');
  const before = await find('alpha beta', as('customer', 'acme'));
  for (let i = 0; i < 4; i += 1) await open('alpha', '', 'globex');
  await post('T-1001', 'filler '.repeat(200), 'internal');
  await post('T-1002', 'alpha beta', 'internal');
  await indexAll();
  expect(before).toEqual(['T-1001', 'T-1002']);
  expect(await find('alpha beta', as('customer', 'acme'))).toEqual(before);
  expect((await find('alpha beta'))[0]).toBe('T-1002');
});

test('merges keep the newest version of each document, with two indexers at once', async () => {
  const { tenant, article, find } = vendor();
  const filler = (n: number): string =>
    Array.from({ length: 1_500 }, (_, i) => `c${n}x${i * 7919}`).join(' ');
  for (let n = 0; n < 8; n += 1) {
    await article(`K-${n % 5}`, `version${n}z`, filler(n), 'public');
    await Promise.all([indexAll(), indexAll()]);
  }
  await transact((session) => removeArticleDocument(rows, session, { tenant, no: 'K-4' }));
  await indexAll();
  const found = await Promise.all([0, 1, 2, 3, 4, 5, 6, 7].map((n) => find(`version${n}z`)));
  expect(found).toEqual([[], [], [], ['K-3'], [], ['K-0'], ['K-1'], ['K-2']]);
  const { segments = [] } = (await rows.searchIndexes.findOne({ _id: tenant })) ?? {};
  expect(segments.length).toBeLessThan(5);
  expect(await rows.searchSegments.distinct('rev', { tenant })).toEqual(
    segments.map(({ rev }) => rev).sort((a, b) => a - b),
  );
});

test('a store without an index gets one, and a crashed indexer’s lease expires', async () => {
  const { tenant, open, post, article, find } = vendor();
  await open('盘点差异');
  await post(await open('旧工单'), '盘点已完成', 'public', true);
  await article('K-1', '盘点指南', '', 'public');
  await forgetChanges(tenant);
  expect(await find('盘点')).toEqual([]);
  await indexAll();
  expect(await find('盘点')).toHaveLength(3);
  await rows.searchIndexes.updateOne(
    { _id: tenant },
    { $set: { segments: [], backfillBelow: 2_000, leasedUntil: Date.now() + 60_000 } },
  );
  await indexAll();
  expect(await store.search.isIndexing(tenant)).toBe(true);
  await rows.searchIndexes.updateOne({ _id: tenant }, { $set: { leasedUntil: 1 } });
  await indexAll();
  expect(await store.search.isIndexing(tenant)).toBe(false);
  expect(await find('盘点')).toHaveLength(3);
});

test('long tickets are indexed a few at a time, by their newest text', async () => {
  const { tenant, open, post, find } = vendor();
  const filler = '日志'.repeat(160_000);
  for (const code of ['aa11', 'bb22', 'cc33']) {
    const no = await open('接口超时');
    await post(no, `old${code}`, 'internal');
    await post(no, `${filler} ${code}`, 'internal');
  }
  await forgetChanges(tenant);
  await indexAll();
  expect(await Promise.all(['aa11', 'bb22', 'cc33', 'oldaa11'].map((q) => find(q)))).toEqual([
    ['T-1001'],
    ['T-1002'],
    ['T-1003'],
    [],
  ]);
  expect(
    (await rows.searchIndexes.findOne({ _id: tenant }))?.segments.map(({ documents }) => documents),
  ).toEqual([2, 1]);
});

test('the terms of erased text are deleted from every segment', async () => {
  const { tenant, article, find } = vendor();
  const isStored = async (term: string): Promise<boolean> =>
    (await rows.searchSegments.find({ tenant, bucket: { $gte: 0 } }).toArray()).some(
      ({ data }) => decodeTerm(Buffer.from(data.buffer), hashOf(term), new Int32Array(9)) > 0,
    );
  await article('K-1', '联系人', '欧阳锋', 'public');
  await article('K-2', '其他', '', 'public');
  await indexAll();
  expect(await isStored('欧阳')).toBe(true);
  await transact(async (session) => {
    await rows.searchArticles.updateOne({ _id: `${tenant}/K-1` }, { $set: { text: '' } }, { session });
    await queueErased(rows, session, 'searchArticles', [{ _id: `${tenant}/K-1`, tenant }]);
  });
  expect(await find('欧阳')).toEqual([]);
  await indexAll();
  expect(await isStored('欧阳')).toBe(false);
  expect(await find('联系人')).toEqual(['K-1']);
});

test('traditional and simplified characters find each other, also after a rebuild of an older index', async () => {
  const { tenant, as, article, find } = vendor();
  await article('K-1', '如何冻结库存批次', '', 'public');
  await article('K-2', '其他', '', 'public');
  await indexAll();
  // Text whose folded terms the index lacks, as in layout 1.
  await rows.searchArticles.updateOne({ _id: `${tenant}/K-2` }, { $set: { text: '列出對帳單' } });
  await rows.searchIndexes.updateOne({ _id: tenant }, { $set: { layout: 1 } });
  expect([await find('凍結庫存'), await find('对账单')]).toEqual([['K-1'], []]);
  await indexAll();
  expect(await store.search.query(as('agent'), { q: '对账单', limit: 5, matches: true })).toMatchObject([
    { no: 'K-2', snippet: '列出對帳單', matches: ['對帳單'] },
  ]);
  expect((await rows.searchIndexes.findOne({ _id: tenant }))?.segments).toHaveLength(1);
});

test('names are found by pinyin, within what the reader may see', async () => {
  const { tenant, as, open, find } = vendor();
  const [asked, mentioned] = [await open('打印偏移'), await open('权限', '请联系钱强', 'globex')];
  await rows.tickets.updateOne(
    { _id: `${tenant}/${asked}` },
    { $set: { 'record.requester.name': '單麗娜' } },
  );
  await store.registers.put(as('lead'), 'people', [personRow.parse({ id: 'p1', name: '钱强' })], undefined);
  await indexAll();
  for (const q of ['shanlina', 'Shan Li Na', 'Lina Shan', 'shan.lina', 'sln'])
    expect(await find(q), q).toEqual([asked]);
  expect(await find('qianqiang')).toEqual([mentioned]);
  expect([await find('qianqiang', as('customer', 'acme')), await find('qiang')]).toEqual([[], []]);
});

test('synonyms rank below the typed word, and each vendor edits its own', async () => {
  const { as, article, find } = vendor();
  for (const [i, title] of ['弃审', '反审核', '核准', 'DHR'].entries())
    await article(`K-${i}`, title, '', 'public');
  expect([await find('反审核'), await find('弃审')]).toEqual([
    ['K-1', 'K-0'],
    ['K-0', 'K-1'],
  ]);
  const { registers } = store;
  const basedOn = await registers.getMany(as('lead'), 'synonyms', ['unapprove']);
  const edited = [
    { ...basedOn.get('unapprove'), active: false },
    { id: 'dhr', terms: ['批记录', 'dhr', '(*'], active: true },
  ];
  await registers.import(as('lead'), 'synonyms', edited, { reason: 'our terms', basedOn });
  expect([await find('弃审'), await find('批記錄'), await find('(*')]).toEqual([['K-0'], ['K-3'], []]);
  const listed = await everyItem((page) => registers.list(as('lead'), 'synonyms', { ...page, limit: 7 }));
  expect(listed).toEqual(expect.arrayContaining(edited));
  expect(listed).toHaveLength((await store.search.synonyms(vendor().tenant)).length + 1);
});

test('a change waits for others to share its segment, but not for long, and an erasure does not wait', async () => {
  await indexAll();
  let now = 0;
  const index = paced(rows, () => now, store.search.index);
  const waitingAfterPass = async () => {
    while ((await index()) === 0);
    return (await pendingChanges(rows, 99)).length;
  };
  await waitingAfterPass();
  const { open, tenant } = vendor();
  await open('标签空白');
  expect(await waitingAfterPass()).toBe(1);
  now += 1_000;
  expect(await index()).toBe(maxWaitMs - 1_000);
  now += maxWaitMs;
  expect(await waitingAfterPass()).toBe(0);
  await open('标签错位');
  await rows.jobs.insertOne(indexJob({ tenant, kind: 'ticket', no: 'T-1001', purge: true }, 'erased'));
  expect(await waitingAfterPass()).toBe(0);
});
