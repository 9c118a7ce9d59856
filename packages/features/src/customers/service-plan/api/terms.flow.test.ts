import { afterAll, expect, test } from 'vitest';
import { notifyOwner } from '../../../contracts/amendment/actions/notify.ts';
import { openMovingVendor } from '../../register/workbook/testing/vendor.ts';

const { world, get, post, load } = await openMovingVendor();
afterAll(() => world.close());
const { store } = world;
const scope = world.scopeOf('lead');

const add = (id, more) =>
  post('customers', { id, site: id, name: id, from: '2026-06-01', fee: '3万', ...more });
const openTicket = (site, more) =>
  post('tickets', {
    site,
    module: 'inventory',
    title: '求助',
    description: '报错',
    impact: 'user',
    urgency: 'normal',
    requester: { name: '陈立' },
    ...more,
  });
const enter = async (id, body) =>
  (await post('service-terms/confirm', { contracts: [id], ...body })).items[0].outcome;
const amend = async (id, change, query = '') => {
  const { file } = await get(`contracts/${id}/source`);
  change(file);
  world.clock.now += 1_000;
  return (await post(`contracts?${query}`, file)).contract;
};
const worseIn = async (id) => (await store.contracts.versions(scope, id)).at(-1).worse;
const pending = async (id) => (await get('service-terms')).items.find(({ contract }) => contract === id);

test('a customer is added whole or not at all', async () => {
  const body = { name: '澄明医疗', ownerName: '马丽', ownerEmail: 'ma@cm.example', from: '2026-06-01' };
  for (const fault of [
    { fee: '面议' },
    { plan: 'none' },
    { to: '2020-01-01' },
    { site: 'acme-shanghai' },
    { id: 'acme' },
  ])
    expect((await post('customers', { ...body, ...fault })).status).toBeGreaterThanOrEqual(400);
  const added = (await Promise.all([post('customers', body), post('customers', body)])).filter(
    (one) => one.customer,
  );
  expect(added).toMatchObject([{ contract: { unentered: ['services', 'sla', 'obligations'] } }]);
  expect((await get(`customers/${added[0].customer}/people`)).items).toMatchObject([
    { name: '马丽', roles: ['customer-owner'] },
  ]);
  expect((await post('customers', body)).errors).toMatchObject([{ path: '/name' }]);
});

test('a fee or a renewal enters no terms, and new targets enter only the SLA', async () => {
  const { contract } = await add('fee');
  expect((await amend(contract.id, (file) => (file.annualFee.amount = 1e6))).unentered).toHaveLength(3);
  const next = await load('客户,开始日期\nfee,2027/6/1');
  expect((await get(`contracts/${next.contract.id}`)).unentered).toHaveLength(3);
  const slower = await amend(contract.id, (file) => (file.levels.P1.clocks[0].target.ms *= 2));
  expect([slower.unentered, await worseIn(contract.id)]).toEqual([['services', 'obligations'], []]);
  expect((await openTicket('fee')).ownTargets).toBeUndefined();
});

test('services alone agree no SLA or schedule, refuse no work, and survive a later amendment', async () => {
  const { id } = (await add('some')).contract;
  await openTicket('some');
  await amend(id, (file) => (file.annualFee.amount = 1e6), 'effectiveFrom=2027-03-01');
  expect(await pending(id)).toMatchObject({ assumed: [] });
  expect(await enter(id, { includes: 'desk,training=2' })).toBe('amended');
  expect([await pending(id), await worseIn(id)]).toEqual([undefined, undefined]);
  expect(await enter(id, { includes: 'desk,training=2' })).toBe('unchanged');
  for (const [day, amount] of [
    ['2026-07-01', 3e6],
    ['2027-04-01', 1e6],
  ])
    expect(await store.contracts.versionAt(scope, id, Date.parse(day))).toMatchObject({
      annualFee: { amount },
      unentered: ['sla', 'obligations'],
    });
  const { services } = await get(`contract-years/${id}.2026`);
  expect(services.flatMap(({ obligations }) => obligations)).toMatchObject([{ kind: 'renewal' }]);
  expect(await openTicket('some', { type: 'request', requestKind: 'report' })).toMatchObject({
    ownTargets: true,
  });
  expect(await enter(id, { includes: 'training' })).toBe('unchanged');
  await enter(id, { includes: 'maintenance', sla: 'standard' });
  expect(await worseIn(id)).toEqual([]);
  expect((await get(`contracts/${id}`)).services).toMatchObject({
    desk: { included: true },
    maintenance: { included: true },
    training: { entitlement: { amount: 2 } },
    reports: { included: false },
  });
  await enter(id, { includes: 'desk', only: true });
  expect(await worseIn(id)).toEqual(['services']);
});

test('the owner’s notice of an entered SLA has its times, and no link that needs an account', async () => {
  const { id } = (await add('times', { ownerEmail: 'boss@times.example' })).contract;
  await openTicket('times');
  const { version } = await amend(id, (file) => (file.levels.P1.clocks[0].target.ms *= 2));
  const deps = { store, now: () => world.clock.now, consoleUrl: 'https://desk.example' };
  await notifyOwner(deps, { tenant: scope.tenant, id: `${id}/${version}` });
  const { items } = await store.deliveries.list(scope, { ticket: id });
  expect(items).toMatchObject([{ address: 'boss@times.example' }]);
  expect(items[0].payload.text).toMatch(/P1.*无 → 2 小时.*P3.*无 → 24 小时/s);
  expect(items[0].payload.text).not.toContain(deps.consoleUrl);
});

test('agreed terms cannot be called unentered without the customer', async () => {
  const { id } = (await add('agreed', { plan: 'standard' })).contract;
  expect(await enter(id, { unknown: true })).toBe('unchanged');
  await amend(id, (file) =>
    Object.assign(file, { services: undefined, unentered: ['services', 'sla', 'obligations'] }),
  );
  expect(await worseIn(id)).toEqual(['sla', 'services', 'obligations']);
});

test.each([
  ['甲', { keep: true }, undefined],
  ['乙', { unknown: true }, ['services', 'sla', 'obligations']],
  ['丙', { includes: 'desk', sla: 'gold' }, ['obligations']],
  ['丁', { plan: 'gold' }, undefined],
])('the built-in plan of %s holds until the vendor says %j', async (name, body, unentered) => {
  const {
    contract: { id },
    customers,
  } = await load(`客户,开始日期,套餐\n${name},2026/6/1,标准`, 'similar=add');
  await openTicket(`${customers[0].id}-site-1`);
  expect((await pending(id)).assumed).toEqual(['services', 'sla', 'obligations']);
  await enter(id, body);
  expect([(await get(`contracts/${id}`)).unentered, await worseIn(id)]).toEqual([unentered, undefined]);
  expect((await pending(id))?.assumed ?? []).toEqual([]);
  expect((await store.contracts.versionAt(scope, id, Date.parse('2026-07-01'))).version).toBe(1);
});

test('a long list of customers shows a new contract at once', async () => {
  const rows = Array.from({ length: 21 }, (_, i) => `ended-${i},2024/6/1`);
  await load(`客户,开始日期\n${rows.join('\n')}`, 'similar=add');
  const daysLeft = async () => (await get('customers?q=ended-20')).items[0].signals.renewal.value;
  expect(await daysLeft()).toBeLessThan(0);
  await load('客户,开始日期\nended-20,2024/6/1\nended-20,2026/6/1');
  expect(await daysLeft()).toBeGreaterThan(0);
});

test('a record whose id was taken meanwhile is a conflict, not a server error', async () => {
  const draft = { id: 'twice', customer: 'twice', openedAt: world.clock.now };
  const insert = () => store.customerOrigins.insertAll(scope, [draft], 'created');
  const results = await Promise.allSettled([insert(), insert()]);
  expect(results.flatMap(({ reason }) => reason?.code ?? [])).toEqual(['revision.conflict']);
});
