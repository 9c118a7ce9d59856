/** Change notices and reminders, from the store to the email. */

import type { Message } from '@perennial/channels/port';
import { aNotice } from '@perennial/domain/contracts/change-notice/testing/a-notice';
import { customerRow, personRow, siteRow } from '@perennial/domain/customers/register/schema';
import { aChange } from '@perennial/domain/delivery/change/testing/a-change';
import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { sendChangeNotice } from '@perennial/features/contracts/reminder/actions/change-notice';
import { remindOfOverdueRecords } from '@perennial/features/contracts/reminder/actions/overdue-records';
import { remindOfAssessments } from '@perennial/features/contracts/reminder/actions/queue-reminders';
import { openStore } from '@perennial/features/open-store';
import { remindOfRegulations } from '@perennial/features/quality/regulation/actions/remind';
import type { Store } from '@perennial/features/store';
import { stepJobs } from '@perennial/features/testing/step-jobs';
import { createLogger } from '@perennial/service-kit/logger';
import { freshDatabase, releaseDatabases } from '@perennial/testkit/stack/fresh';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { sendOnce } from '../dispatch/dispatch.ts';

const logger = createLogger('test', 'silent');
const day = 86_400_000;
const scope: Scope = { tenant: 'north', actor: systemActor, requestId: 'test' };
let now: number;
let store: Store;

const person = (id: string, over: object = {}) =>
  personRow.parse({ id, name: id, locale: 'en', contacts: { email: `${id}@vendor.example` }, ...over });

afterEach(releaseDatabases);
beforeEach(async () => {
  now = Date.parse('2026-01-05T09:00:00+08:00');
  store = openStore({ uri: freshDatabase(), now: () => now });
  await store.ensureIndexes();
  const { registers } = store;
  const contacts = [{ name: 'Chen Jie', email: 'chen@acme.example' }, { name: 'no address' }];
  const customers = [
    customerRow.parse({ id: 'acme', name: 'Acme', contacts }),
    customerRow.parse({ id: 'bohai', name: 'Bohai' }),
  ];
  await registers.put(scope, 'customers', customers, undefined);
  const people = [person('mia'), person('lei', { roles: ['lead'] }), person('li.wei')];
  await registers.put(scope, 'people', people, undefined);
  const sites = [
    siteRow.parse({ id: 'acme-shanghai', name: 'Shanghai', customer: 'acme', accountManager: 'mia' }),
    siteRow.parse({
      id: 'acme-suzhou',
      name: 'Suzhou',
      customer: 'acme',
      contacts: [...contacts, { name: 'Liu Yan', email: 'liu@acme.example' }],
    }),
    siteRow.parse({ id: 'bohai-tianjin', name: 'Tianjin', customer: 'bohai' }),
  ];
  await registers.put(scope, 'sites', sites, undefined);
});
afterEach(() => store.close());

/** What goes out in one turn. */
const turn = async (): Promise<Message[]> => {
  const sent: Message[] = [];
  const channel = { deliver: async (message: Message) => void sent.push(message) };
  const deps = { store, now: () => now, logger, consoleUrl: 'http://console' };
  await stepJobs('change-notice', deps, (job) => sendChangeNotice(deps, job));
  await remindOfAssessments(deps);
  const channels = { email: channel, webhook: channel };
  await sendOnce({
    store,
    channels,
    now: () => now,
    logger,
    intakeUrl: 'http://intake',
    consoleUrl: 'http://console',
  });
  return sent;
};
const receivers = async () => (await turn()).map(({ to }) => to).sort();

test('the customer gets a notice in its own language, and the account manager hears once of its silence', async () => {
  const { no, acknowledgeBy } = await store.changeNotices.give(scope, aNotice({ sentAt: now }));
  const [letter, ...others] = await turn();
  expect(others).toEqual([]);
  expect(letter?.to).toBe('chen@acme.example');
  for (const words of [
    '变更预告',
    '站点：Shanghai',
    'http://console/changes?tab=notices',
    '2026-01-19 09:00:00',
  ])
    expect(`${letter?.subject}\n${letter?.text}`).toContain(words);
  expect(`${letter?.subject}\n${letter?.text}`).not.toMatch(/Change notice|We plan/);
  now = acknowledgeBy - 1;
  expect(await turn()).toEqual([]);
  now = acknowledgeBy;
  const [word] = await turn();
  expect(word).toMatchObject({ to: 'mia@vendor.example', subject: expect.stringContaining(no) });
  expect(await turn()).toEqual([]);
  expect(await store.changeNotices.get(scope, no)).toMatchObject({ escalatedAt: now });
  expect(await store.audit.verify('north', `notice/${no}`)).toEqual({ events: 3 });
});

test('whoever was told of a change that is called off is told of that, and not asked to answer', async () => {
  const given = await store.changeNotices.give(scope, aNotice({ sentAt: now, content: 'off' }));
  expect(await receivers()).toEqual(['chen@acme.example']);
  await store.changeNotices.callOff(given);
  await store.changeNotices.callOff(given);
  const [letter, ...others] = await turn();
  expect(others).toEqual([]);
  expect(letter).toMatchObject({ to: 'chen@acme.example', subject: expect.stringContaining('变更取消') });
  now = given.acknowledgeBy;
  expect(await turn()).toEqual([]);
});

test('a change that is cancelled for one of two sites names only that site', async () => {
  const sites = ['acme-shanghai', 'acme-suzhou'];
  const given = await store.changeNotices.give(scope, aNotice({ sentAt: now, sites }));
  await turn();
  await store.changeNotices.callOff(given, ['acme-shanghai']);
  expect(await turn()).toMatchObject([
    { to: 'chen@acme.example', text: expect.stringContaining('站点：Shanghai\n') },
  ]);
  expect((await store.changeNotices.get(scope, given.no)).calledOff.sites).toEqual(['acme-shanghai']);
});

test('the owner gets the notice of a customer without contacts', async () => {
  const owners = ['bohai', 'acme'].map((customer) =>
    person(customer, { customer, roles: ['customer-owner'] }),
  );
  await store.registers.put(scope, 'people', owners, undefined);
  await store.changeNotices.give(
    scope,
    aNotice({ sentAt: now, customer: 'bohai', sites: ['bohai-tianjin'] }),
  );
  expect(await receivers()).toEqual(['bohai@vendor.example']);
});

test('contacts of the sites are told, too, and nobody twice', async () => {
  const sites = ['acme-shanghai', 'acme-suzhou'];
  const { no } = await store.changeNotices.give(scope, aNotice({ sentAt: now, sites, content: 'sites' }));
  expect(await receivers()).toEqual(['chen@acme.example', 'liu@acme.example']);
  await store.changeNotices.acknowledge(scope, no, { at: now });
});

test('who has answered is left alone', async () => {
  const { no, acknowledgeBy } = await store.changeNotices.give(
    scope,
    aNotice({ content: 'b', acknowledgeBy: now + day }),
  );
  expect(await receivers()).toEqual(['chen@acme.example']);
  await store.changeNotices.acknowledge(scope, no, { at: now, note: 'by telephone' });
  now = acknowledgeBy;
  expect(await turn()).toEqual([]);
});

test('where nobody can be written to, the leads know at once', async () => {
  await store.changeNotices.give(
    scope,
    aNotice({ customer: 'bohai', sites: ['bohai-tianjin'], content: 'c' }),
  );
  expect(await turn()).toEqual([]);
  const [letter] = await turn();
  expect(letter?.to).toBe('lei@vendor.example');
  expect(letter?.text).toContain('was not delivered');
});

test('what came of a change is asked of its author, then of the leads, too, until somebody says so', async () => {
  const { author, ...content } = aChange();
  const opened = await store.changes.open(scope, { content, author, openedAt: now });
  if (opened.kind === 'conflict') throw new Error('no key was given');
  const { no } = opened.record;
  const step = (given: Parameters<Store['changes']['step']>[2]) =>
    store.changes.step(scope, no, given, { id: given.name, at: now });
  const checks = checkKinds.map((kind) => ({ kind, result: 'pass' as const }));
  await step({ name: 'ask', approval: 'none' });
  await step({ name: 'grant' });
  await step({ name: 'execute', executor: { id: 'wu.tao', name: 'Wu Tao' } });
  await step({ name: 'verify', checks });
  const closed = await step({ name: 'close' });
  expect(await turn()).toEqual([]);
  now = closed?.effectiveness?.dueAt ?? 0;
  expect(await receivers()).toEqual(['li.wei@vendor.example']);
  expect(await turn()).toEqual([]);
  now += 7 * day;
  expect(await receivers()).toEqual(['lei@vendor.example', 'li.wei@vendor.example']);
  await step({ name: 'assess', result: 'effective', note: 'none expired since' });
  now += 7 * day;
  expect(await turn()).toEqual([]);
});

test('a deadline is warned of once at each threshold, and no more once everything is done', async () => {
  const regulation = {
    id: 'udi-3',
    title: { zh: 'UDI 三期', en: 'UDI, phase 3' },
    source: 'NMPA 2026/117',
    effectiveOn: new Date(now + 20 * day).toISOString().slice(0, 10),
    changes: [],
    reading: { course: 'regulation-udi-3', people: [] },
    openedAt: now,
    documents: [{ id: 'manual', title: 'Manual', owner: 'mia' }],
    author: { id: 'li.wei', name: 'Li Wei' },
  };
  await store.regulations.create(scope, regulation);
  const follow = async () => {
    await remindOfRegulations({ store, now: () => now, logger });
    return turn();
  };
  const letters = await follow();
  expect(letters.map(({ to }) => to).sort()).toEqual(['li.wei@vendor.example', 'mia@vendor.example']);
  expect(letters[0]?.text).toContain('Manual (mia): document needs updating');
  expect(await follow()).toEqual([]);
  now += 14 * day;
  expect(await follow()).toHaveLength(2);
  await store.regulations.update(scope, 'udi-3', (old) => ({
    record: { ...old, documents: [{ ...old.documents[0], done: { at: now, by: 'mia', note: '7' } }] },
    action: 'document-done',
  }));
  await follow();
  expect(await store.regulations.get(scope, 'udi-3')).toMatchObject({ completedAt: now });
  now += 14 * day;
  expect(await follow()).toEqual([]);
});

test('an improvement action gets a reminder after its due date, every week until it is done', async () => {
  const today = dateAt('Asia/Shanghai', now);
  const body = { contract: 'acme-2026', what: 'Train the warehouse', owner: 'mia', dueOn: today };
  const { no } = await store.improvements.create(scope, {
    ...body,
    customer: 'acme',
    state: 'open',
    openedAt: now,
  });
  const ask = async () => {
    await remindOfOverdueRecords({ store, now: () => now, logger });
    return turn();
  };
  expect(await ask()).toEqual([]);
  now += day;
  const [letter, ...others] = await ask();
  expect([letter?.to, others]).toEqual(['mia@vendor.example', []]);
  expect(letter?.subject).toContain(`[${no}] Overdue since ${today}`);
  expect(await ask()).toEqual([]);
  now += 7 * day;
  expect(await ask()).toHaveLength(1);
  await store.improvements.update(scope, no, (old) => ({
    record: { ...old, state: 'done' },
    action: 'changed',
  }));
  now += 7 * day;
  expect(await ask()).toEqual([]);
});
