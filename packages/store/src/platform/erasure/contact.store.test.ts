/** 王芳 has no account. Her mobile is in a site's list, her desk phone only on a ticket, and her old number only in the trail. */

import { registers } from '@perennial/domain/customers/register/schema';
import { listPeople } from '@perennial/domain/platform/people/list';
import { openStore } from '@perennial/features/open-store';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase, releaseDatabases } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { contextOf } from '../../core/bulk-client.ts';
import { openClient } from '../../core/client.ts';
import { reapplyErasures } from '../backup/reapply-erasures.ts';
import { renewPseudonyms } from './format-11.ts';
import { foundIn, now, scopeOf, tenant } from './testing/person.ts';
import { tick } from './testing/tick.ts';

const adm = scopeOf('adm');
const [name, email, mobile, desk, former] = [
  '王芳',
  'wf@a.example',
  '13900001111',
  '02155550001',
  '13700002222',
];
const caller = { name: '赵磊', phone: '13600003333' };
const pseudonym = expect.stringMatching(/^erased person [\da-f]{8}$/);

const openWorld = async () => {
  const uri = freshDatabase();
  const store = openStore({ uri });
  const client = openClient(uri, { serverSelectionTimeoutMs: 8_000, maxPoolSize: 2 });
  onTestFinished(async () => {
    await Promise.all([client.close(), store.close()]);
    await releaseDatabases();
  });
  await store.ensureIndexes();
  const put = (register: string, row: object) =>
    store.registers.put(adm, register, [registers[register].parse(row)], 'test');
  await put('customers', { id: 'a', name: 'A', contacts: [{ name, email, phone: former }] });
  await put('customers', { id: 'a', name: 'A', contacts: [{ name, email }, { name: '李四' }] });
  await put('sites', { id: 'a-1', name: 'Plant', customer: 'a', contacts: [{ name, email, phone: mobile }] });
  const archive = async (
    number: number,
    requester: object,
    description: string,
    replies: [object, string][],
  ) => {
    const opened = aTicket({ tenant, number, openedAt: now });
    const record = { ...opened.record, customer: 'a', requester, description };
    const workflowId = `ticket/${tenant}/${record.no}`;
    await store.tickets.open(adm, { record, event: opened.event, start: { workflowId, input: {} } });
    const events = replies.map(([actor, text], i) => ({
      ...opened.event,
      seq: i + 2,
      kind: 'message-received',
      actor: { id: 'contact', kind: 'customer', role: 'customer', ...actor },
      changes: [],
      data: { text },
    }));
    const closed = { ...record, state: 'closed', seq: events.length + 1, rev: 9 };
    await store.tickets.flush({ workflowId, runId: 'run', record: closed, events, archive: true });
  };
  const [clerk] = await store.identity.clerks.find(tenant, email);
  await archive(1, { name, email, phone: desk }, '无法过账', [
    [{ name }, 'by mail'],
    [{ name: '李四' }, 'from a colleague'],
  ]);
  await archive(2, caller, `请打 139 0000 1111、${desk} 或 ${former}`, [
    [{ id: clerk.id, name }, 'in the portal'],
  ]);
  await archive(3, { name: '孙倩' }, `赵磊的电话是 ${caller.phone}`, []);
  const sweep = async (person: string) => {
    for (let job = await store.erasures.pending(tenant, person); job;)
      job = await store.erasures.page(job, 30_000);
  };
  const erase = async (id: string) => {
    const { person } = await store.erasures.ask(adm, id, 'written request');
    await store.erasures.confirm(scopeOf('sec'), id);
    await sweep(person);
    return person;
  };
  const tickAll = async (person: string) => {
    while (await tick(store, adm, person)) await sweep(person);
  };
  const listed = async () => listPeople(await store.registers.customerPeople(adm, 'a'));
  return {
    store,
    context: contextOf(client),
    put,
    sweep,
    erase,
    tickAll,
    listed,
    requester: async (no: string) => (await store.tickets.get(adm, no)).record.requester,
    found: (...texts: string[]) => foundIn(client.db(), texts),
  };
};

test('a contact is erased by the id in her customer’s list, with her messages and every number on her records', async () => {
  const { store, erase, tickAll, listed, requester, found } = await openWorld();
  const [{ id }] = await listed();
  expect(await erase(id)).toBe(id);
  expect(await requester('T-1')).toEqual({ name: pseudonym });
  expect((await store.registers.get(adm, 'sites', 'a-1')).contacts).toEqual([{ name: pseudonym }]);
  expect(await found('by mail', 'in the portal')).toEqual([]);
  await tickAll(id);
  expect(await found(name, email, mobile, '139 0000 1111', desk, former)).toEqual([]);
  expect(await found('from a colleague')).not.toEqual([]);
  expect(await requester('T-2')).toEqual(caller);
  expect((await store.erasures.person(adm, 'T-1')).id).toBe(id);
});

test('her details are erased from a draft reply, like those in any other text', async () => {
  const { store, erase, tickAll, listed, found } = await openWorld();
  const { record } = await store.tickets.get(adm, 'T-1');
  await store.replyDrafts.save(adm, record, `${name}您好，我们将致电 ${mobile}`);
  await tickAll(await erase((await listed())[0].id));
  expect(await found(name, mobile)).toEqual([]);
  expect(await store.replyDrafts.list(adm, 'T-1')).toMatchObject([
    { text: expect.stringContaining('我们将致电') },
  ]);
});

test('a contact or a requester without any address is erased too', async () => {
  const { erase, listed, requester } = await openWorld();
  await erase((await listed())[1].id);
  expect((await listed()).map((one) => one.name)).toEqual([name, pseudonym]);
  await erase('T-3');
  expect(await requester('T-3')).toEqual({ name: pseudonym });
});

test('a requester is erased by a ticket’s number, and asking alone lists nobody', async () => {
  const { store, erase, tickAll, listed, requester, found } = await openWorld();
  const before = await listed();
  expect(await store.erasures.ask(adm, 'T-2', 'by mistake')).toMatchObject({
    person: 'requester-t-2',
    name: '赵磊',
  });
  expect(await store.erasures.cancel(adm, 'requester-t-2', 'withdrawn')).not.toHaveProperty('name');
  await tickAll(await erase('T-2'));
  expect([await requester('T-2'), await found(caller.name, caller.phone)]).toEqual([{ name: pseudonym }, []]);
  expect(await listed()).toEqual(before);
  for (const [scope, id] of [
    [adm, 'T-9'],
    [adm, 'p-000000000000'],
    [scopeOf('adm', 'south'), 'T-1'],
    [{ ...adm, customer: 'a' }, before[0].id],
  ])
    await expect(store.erasures.ask(scope, id, 'no')).rejects.toMatchObject({ code: 'notFound' });
});

test('ticking a contact of the person’s name searches for that contact’s numbers too', async () => {
  const { put, erase, tickAll, found } = await openWorld();
  await put('people', { id: 'wang-fang-2', name });
  await tickAll(await erase('wang-fang-2'));
  expect(await found(email, mobile, '139 0000 1111', desk, former, 'erased person wang')).toEqual([]);
});

test('a restore from before the request erases the contact again', async () => {
  const [replaced, restored] = [await openWorld(), await openWorld()];
  const id = await replaced.erase('T-1');
  const sides = { replaced: replaced.context, restored: restored.context };
  expect((await reapplyErasures(sides, adm)).unknown).toEqual([]);
  await restored.sweep(id);
  expect(await restored.requester('T-1')).toEqual(await replaced.requester('T-1'));
});

test.each(['complete', 'open'])(
  'a pseudonym with the id in it is replaced, and a review stays %s',
  async (review) => {
    const { store, context, put, sweep, erase, tickAll, requester, found } = await openWorld();
    await put('people', { id: 'wangfang', name, customer: 'a', contacts: { email } });
    await erase('wangfang');
    if (review === 'complete') await tickAll('wangfang');
    const before = await store.erasures.get(adm, 'wangfang');
    const { name: current } = await requester('T-1');
    for (const rows of [context.rows.registers, context.rows.archive])
      for (const row of await rows.find().toArray())
        await rows.replaceOne(
          { _id: row._id },
          JSON.parse(JSON.stringify(row).replaceAll(current, 'erased person wangfang')),
        );
    await renewPseudonyms(context);
    await renewPseudonyms(context);
    await sweep('wangfang');
    await renewPseudonyms(context);
    expect(await found('erased person wangfang')).toEqual([]);
    expect(await store.erasures.get(adm, 'wangfang')).toMatchObject({
      state: 'done',
      review: before.review,
      doneAt: before.doneAt,
    });
  },
);
