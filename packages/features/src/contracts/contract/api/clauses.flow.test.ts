/** A customer with a contract for each of two sites, and a third site that neither names. */

import { allServices } from '@perennial/domain/contracts/contract/testing/files';
import { quarterlyDocument } from '@perennial/report-layout/quarterly-report/document';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { annualDocument } from '../../../customers/annual-review/report/document.ts';
import { drawOf } from '../../../delivery/customization/actions/follow.ts';
import { february, openFebruary } from '../../../testing/february.ts';
import { aBody } from '../../../testing/tenant.ts';
import { remindOfClauses } from '../../reminder/actions/other-clauses.ts';

const hours = { kind: 'weekdays', tz: 'Asia/Shanghai', from: '09:00', to: '18:00' };
const slow = { clocks: [{ name: 'response', target: '8h', hours: '24x7' }] };
const services = allServices({
  customization: { included: true, entitlement: { unit: 'hours', amount: 2, per: 'quarter' } },
});
const depot = {
  ...february,
  id: 'depot',
  from: '2026-03-01',
  sites: ['depot'],
  services,
  levels: { P1: slow, P2: slow, P3: slow, P4: { clocks: [{ name: 'response', target: 'same-day', hours }] } },
  credits: {
    clauses: [{ id: 'daily', on: {}, perOverrun: { every: 'day', amount: { fixed: 10_000 } } }],
    caps: { monthPercent: 5 },
  },
  otherClauses: [
    { title: '每周巡检', text: '每周一到场', reminder: { on: '2026-03-02', every: 'week' } },
    { title: '自动续约', text: '期满顺延一年', reminder: { on: '2026-12-15' } },
  ],
};
const minor = { level: 'P4', levelReason: 'Cosmetic' };

let desk: Awaited<ReturnType<typeof openFebruary>>;
beforeAll(async () => {
  desk = await openFebruary();
  const { store, scope, post } = desk;
  const site = await store.registers.get(scope, 'sites', 'acme-shanghai');
  await store.registers.put(
    scope,
    'sites',
    ['depot', 'shop'].map((id) => ({ ...site, id, name: id, accountManager: 'li.wei' })),
    'test',
  );
  await post('contracts?reason=split', { ...february, services, sites: ['acme-shanghai'] });
  desk.goTo('2026-03-02');
  await post('contracts', depot);
});
afterAll(() => desk.world.close());

const subjects = async (prefix) => {
  const { deliveries } = desk.store;
  const due = await deliveries.lease(desk.deps.now(), 1_000, 200);
  for (const { id } of due) await deliveries.sent(id, desk.deps.now());
  return [...new Set(due.filter(({ id }) => id.startsWith(prefix)).map(({ payload }) => payload.subject))];
};

test('a ticket gets the contract of its site, and no SLA at a site without one', async () => {
  const open = (site) => desk.post('tickets', aBody({ site }));
  expect(await open('acme-shanghai')).toMatchObject({
    contract: { id: 'feb' },
    clocks: [{ dueAt: '2026-03-02T11:00:00.000+08:00' }],
  });
  expect(await open('depot')).toMatchObject({
    contract: { id: 'depot' },
    clocks: [{ dueAt: '2026-03-02T18:00:00.000+08:00' }],
  });
  expect(await open('shop')).toMatchObject({ uncovered: true, clocks: [] });
  expect(await subjects('uncovered/')).toEqual([expect.stringContaining('shop 不在任何合同的服务范围内')]);
});

test('work draws on the contract of its site', async () => {
  const { store, scope, deps } = desk;
  for (const site of ['acme-shanghai', 'depot']) {
    const record = {
      customer: 'acme',
      site,
      title: 'Labels',
      state: 'requested',
      key: site,
      openedAt: deps.now(),
    };
    await store.customizations.create(scope, record, 'requested', (session, stored) =>
      store.draws.settle(session, drawOf({ ...stored, no: site }), true),
    );
  }
  expect(
    Object.fromEntries(await store.entitlements.contractsOf(scope, 'acme', ['acme-shanghai', 'depot'])),
  ).toEqual({ 'acme-shanghai': 'feb', 'depot': 'depot' });
});

test('another customer’s site is refused, and the contract’s own source is accepted', async () => {
  await expect(desk.post('contracts?reason=x', { ...depot, sites: ['bohai-tianjin'] })).rejects.toThrow(
    'has no site bohai-tianjin',
  );
  const { file } = await desk.get('contracts/depot/source', 'lei');
  expect(await desk.post('contracts', file)).toMatchObject({ created: false });
});

test('P4 is refused under a contract without it', async () => {
  const { no } = await desk.post('tickets', aBody());
  for (const [path, body] of [
    ['tickets', aBody(minor)],
    [`tickets/${no}/triage`, { class: 'data', ...minor }],
    [`tickets/${no}/priority`, { level: 'P4', reason: 'Cosmetic' }],
    ['contract-years/feb.2026/what-if', { targets: [{ level: 'P4', clock: 'response', target: '1h' }] }],
  ])
    await expect(desk.post(path, body), path).rejects.toThrow('no level P4');
});

test('Friday’s P4 that is answered on Monday before opening costs three days, up to 5 % of the month', async () => {
  for (const friday of ['2026-03-06', '2026-03-13']) {
    desk.goTo(friday);
    await desk.answeredAfter(70 * 60, { site: 'depot', ...minor });
  }
  const { items } = await desk.get('credits?contract=depot');
  expect(items).toMatchObject([{ level: 'P4', uncapped: 30_000, amount: 20_000 }, { amount: 30_000 }]);
  expect(
    await desk.post('contract-years/depot.2026/what-if', {
      targets: [{ level: 'P3', clock: 'response', target: '8h' }],
    }),
  ).toMatchObject({ actual: { credits: 50_000 } });
});

test('reports list the text clauses as not tracked', async () => {
  const { store, scope } = desk;
  const quarter = (contract) => store.quarterlyReports.read(scope, { contract, period: '2026-Q1' });
  const { report, hash } = await quarter('depot');
  const annual = await store.annualReports.compose(scope, 'depot.2026');
  for (const { sections } of [
    quarterlyDocument(report, { hash }, 'zh-CN'),
    annualDocument({ report: annual, hash }, 'zh-CN'),
  ])
    expect(sections.find(({ title }) => title === '未跟踪的条款').blocks.map(({ text }) => text)).toEqual([
      '每周巡检',
      '每周一到场',
      '自动续约',
      '期满顺延一年',
    ]);
  expect((await quarter('feb')).text).not.toMatch(/untracked|P4/);
});

test('each reminder is sent once, and none repeats after the term', async () => {
  const sentOn = async (date) => {
    desk.goTo(date);
    await remindOfClauses(desk.deps);
    return (await subjects('clause/')).map((subject) => subject.split('：')[1]);
  };
  expect(await sentOn('2026-12-14')).toEqual(['每周巡检']);
  expect(await sentOn('2026-12-16')).toEqual(['自动续约']);
  expect(await sentOn('2026-12-20')).toEqual([]);
  expect(await sentOn('2026-12-21')).toEqual(['每周巡检']);
  expect(await sentOn('2027-02-15')).toEqual([]);
});
