/** Customer A's user is called 高峰, which also means "peak". */

import { registers } from '@perennial/domain/customers/register/schema';
import { openStore } from '@perennial/features/open-store';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase, releaseDatabases } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { contextOf } from '../../core/bulk-client.ts';
import { openClient } from '../../core/client.ts';
import { reapplyErasures } from '../backup/reapply-erasures.ts';
import { markErasuresByText } from './format-11.ts';
import { pseudonymOf } from './subject.ts';
import { foundIn, now, scopeOf, tenant } from './testing/person.ts';
import { tick } from './testing/tick.ts';

const adm = scopeOf('adm');
const own = { name: '高峰', email: 'gf@a.example', phone: '051266668888' };
const namesake = { name: '高峰', email: 'gf@b.example', phone: '13900002222' };
const colleague = { name: '李四', phone: own.phone };
const [idNumber, address, company] = ['320501199001011234', '寄到星湖街 328 号', '苏州高峰医疗器械有限公司'];

const openWorld = async () => {
  const uri = freshDatabase();
  const store = openStore({ uri });
  const client = openClient(uri, { serverSelectionTimeoutMs: 8_000, maxPoolSize: 2 });
  onTestFinished(async () => {
    await Promise.all([client.close(), store.close()]);
    await releaseDatabases();
  });
  await store.ensureIndexes();
  const context = contextOf(client);
  const { rows } = context;
  const put = (name: string, ...given: object[]) =>
    store.registers.put(
      adm,
      name,
      given.map((row) => registers[name].parse(row)),
      'test',
    );
  await put(
    'customers',
    { id: 'a', name: 'A', contacts: [own, colleague] },
    { id: 'b', name: 'B', contacts: [namesake] },
    { id: 'gf', name: company },
  );
  await put('people', {
    id: 'gf',
    name: own.name,
    customer: 'a',
    contacts: { email: own.email, phone: own.phone },
  });
  await store.identity.logins.attach(adm, { account: 'gf', person: 'gf', email: own.email, customer: 'a' });
  const archive = async (number: number, fields: object) => {
    const opened = aTicket({ tenant, number, openedAt: now });
    const record = { ...opened.record, ...fields };
    const event = { ...opened.event, data: { ...opened.event.data, title: record.title } };
    const workflowId = `ticket/${tenant}/${record.no}`;
    await store.tickets.open(adm, { record, event, start: { workflowId, input: {} } });
    const edit = { ...event, seq: 2, kind: 'fields-changed', data: { fields: record.fields ?? [] } };
    await store.tickets.flush({
      workflowId,
      runId: 'run',
      record: { ...record, state: 'closed', seq: 2, rev: 9 },
      events: [edit],
      archive: true,
    });
  };
  await store.attachments.put(adm, { bytes: Buffer.from('scan'), type: 'image/png', name: '身份证.png' });
  const attachments = await rows.attachments.distinct('meta.sha256');
  await archive(1, {
    customer: 'a',
    requester: own,
    title: '开通账号',
    description: address,
    attachments,
    fields: [{ key: 'id', label: '证件号', text: idNumber }],
  });
  await archive(2, { customer: 'b', requester: namesake, title: '月末高峰期过账很慢' });
  await rows.searchArticles.insertOne({
    _id: `${tenant}/K-1`,
    tenant,
    no: 'K-1',
    title: '过账',
    text: '避开高峰时段',
    visibility: 'public',
  });
  const sweep = async () => {
    for (let job = await store.erasures.pending(tenant, 'gf'); job;)
      job = await store.erasures.page(job, 30_000);
    return store.erasures.get(adm, 'gf');
  };
  const confirm = async () => {
    await store.erasures.ask(adm, 'gf', 'written request');
    await store.erasures.confirm(scopeOf('sec'), 'gf');
  };
  /** Every raw row of the other customers, and the article. */
  const others = async () => {
    const filter = { $or: [{ customer: { $in: ['b', 'gf'] } }, { _id: /customers.(b|gf)|K-1|T-2/ }] };
    return Promise.all(
      ['registers', 'archive', 'events', 'jobs', 'audit', 'searchArticles'].map((name) =>
        rows[name].find(filter).toArray(),
      ),
    );
  };
  const found = (...texts: string[]) => foundIn(client.db(), texts);
  return { store, context, rows, put, sweep, confirm, others, found };
};

const isPersonal = ({ record, field }) => record === 'ticket/T-1' && field !== 'title';

test('only the person changes; matches and entries are listed, and only ticked ones are erased', async () => {
  const { store, rows, sweep, confirm, others, found } = await openWorld();
  const before = await others();
  await confirm();
  const { state, retained } = await sweep();
  expect([state, retained[0]]).toMatchObject(['done', { what: 'unreviewed', count: 10 }]);
  expect(await others()).toEqual(before);
  expect((await store.registers.get(adm, 'customers', 'a')).contacts).toEqual([
    { name: expect.stringMatching(/^erased person/) },
    colleague,
  ]);
  const { items } = await store.erasures.items(adm, 'gf', { limit: 99 });
  expect(items.map(({ record, kind, excerpt }) => `${record} ${kind} ${excerpt}`).sort()).toEqual([
    'article/K-1 text 避开高峰时段',
    'customers/a contact 李四 · 051266668888',
    'customers/b contact 高峰 · gf@b.example · 13900002222',
    `customers/gf text ${company}`,
    `ticket/T-1 entry ${address}`,
    'ticket/T-1 entry 开通账号',
    `ticket/T-1 field ${idNumber}`,
    'ticket/T-1 file 身份证.png',
    'ticket/T-2 contact 高峰 · gf@b.example · 13900002222',
    'ticket/T-2 text 月末高峰期过账很慢',
  ]);

  await tick(store, adm, 'gf', isPersonal);
  expect((await sweep()).review).toEqual({ open: 0, ticked: 0, erased: 3, kept: 7 });
  expect(await others()).toEqual(before);
  expect(await found(idNumber, address, own.email)).toEqual([]);
  expect((await store.tickets.get(adm, 'T-1')).record).toMatchObject({ title: '开通账号', attachments: [] });
  expect(await rows.attachments.countDocuments({ erased: true })).toBe(1);
  expect(await store.erasures.earlierChanges(adm)).toEqual({ items: [] });
});

test('a collection in which the vendor has no row takes no page', async () => {
  const { store, rows, confirm } = await openWorld();
  await rows.credits.insertOne({ _id: 'south/C-1', tenant: 'south' });
  await confirm();
  let pages = 0;
  for (
    let job = await store.erasures.pending(tenant, 'gf');
    job;
    job = await store.erasures.page(job, 30_000)
  )
    pages += 1;
  expect(await store.erasures.get(adm, 'gf')).toMatchObject({ state: 'done', review: { open: 10 } });
  // The five steps that always run, and one page for each of the seven swept collections that have rows.
  expect(pages).toBe(12);
});

test('a text that was edited after its tick is not changed, but listed again', async () => {
  const { store, put, sweep, confirm } = await openWorld();
  await confirm();
  await sweep();
  await tick(store, adm, 'gf', ({ excerpt }) => excerpt === company);
  await put('customers', { id: 'gf', name: '高峰集团' });
  expect((await sweep()).review.open).toBe(1);
  expect((await store.registers.get(adm, 'customers', 'gf')).name).toBe('高峰集团');
});

test('a sweep that an earlier release began goes on by identity, and its damage is listed until repaired', async () => {
  const { store, context, rows, put, sweep, confirm, others } = await openWorld();
  await confirm();
  const damaged = company.replace('高峰', pseudonymOf(await store.erasures.get(adm, 'gf')));
  await rows.registers.updateOne({ 'row.name': company }, { $set: { 'row.name': damaged } });
  await rows.erasures.updateMany({}, { $set: { step: 'events' }, $unset: { ownAddresses: '' } });
  await markErasuresByText(context);
  const before = await others();
  expect(await sweep()).toMatchObject({ state: 'done', byText: true, review: { open: 10 } });
  expect(await others()).toEqual(before);
  expect((await store.erasures.earlierChanges(adm)).items).toEqual([
    { person: 'gf', record: 'customers/gf', customer: 'gf', field: 'row.name', excerpt: damaged },
  ]);
  await put('customers', { id: 'gf', name: company });
  expect((await store.erasures.earlierChanges(adm)).items).toEqual([]);
});

test.each(['erasure', 'review'])(
  'restoring a backup from before the %s repeats the same decisions',
  async (when) => {
    const [replaced, restored] = [await openWorld(), await openWorld()];
    for (const world of when === 'review' ? [replaced, restored] : [replaced]) {
      await world.confirm();
      await world.sweep();
    }
    await tick(replaced.store, adm, 'gf', isPersonal);
    await replaced.sweep();
    const before = await restored.others();
    await reapplyErasures({ replaced: replaced.context, restored: restored.context }, adm);
    expect((await restored.sweep()).review).toEqual({ open: 0, ticked: 0, erased: 3, kept: 7 });
    expect(await restored.others()).toEqual(before);
    expect(await restored.found(idNumber, address, own.email)).toEqual([]);
  },
);

test('what comes back from a history is swept again, by the same decisions', async () => {
  const { store, rows, sweep, confirm } = await openWorld();
  const filter = { _id: `${tenant}/T-1` };
  const original = await rows.archive.findOne(filter);
  await confirm();
  await sweep();
  const { items } = await store.erasures.items(adm, 'gf', { limit: 100 });
  await store.erasures.review(adm, 'gf', {
    erase: items.filter(isPersonal).map(({ id }) => id),
    keep: [],
    reason: 'checked',
  });
  await sweep();
  await rows.archive.replaceOne(filter, original);
  await store.erasures.sweepUnfinished(adm);
  await sweep();
  const text = JSON.stringify(await rows.archive.findOne(filter));
  expect([own.email, address, idNumber].filter((one) => text.includes(one))).toEqual([]);
});
