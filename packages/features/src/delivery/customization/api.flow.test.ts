import { siteInventories } from '@perennial/store/delivery/site/inventory';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPreventive } from '../../testing/preventive.ts';
import { followCustomization } from './actions/follow.ts';

const hour = 3_600_000;
let t: Awaited<ReturnType<typeof openPreventive>>;
beforeAll(async () => {
  const entitlement = {
    unit: 'hours',
    amount: 10,
    per: 'year',
  };
  t = await openPreventive({ customization: { included: true, entitlement } });
});
afterAll(() => t.close());

const request = async (title, world = t) => {
  const { no } = (
    await world.post('owen', '/v1/customizations', {
      site: 'acme-shanghai',
      title,
      description: 'UDI on the label',
    })
  ).json;
  const step = (name, body) => world.post('ann', `/v1/customizations/${no}/${name}`, body);
  return {
    no,
    step,
    estimate: (hours) =>
      step('estimate', { hours, product: 'erp', dueOn: '2026-02-01', note: 'one template' }),
    decide: async ({ json: { estimate, delivery } }, decision?) => {
      await world.sign('owen', (delivery ?? estimate).approval, decision);
      for (const _ of [1, 2]) await followCustomization(world.deps, { tenant: 'north', id: no });
      return (await world.say('owen', 'GET', `/v1/customizations/${no}`)).json;
    },
  };
};
const reject = { verdict: 'reject', reason: 'not like this' };

test('a rejected estimate and a withdrawal release the hours', async () => {
  const { estimate, decide, step } = await request('Report');
  expect((await estimate(11)).json.code).toBe('entitlement.exhausted');
  expect(await decide(await estimate(8), reject)).toMatchObject({
    state: 'requested',
    remark: reject.reason,
  });
  await decide(await estimate(8));
  await decide(await estimate(9));
  expect(await t.used('customization')).toMatchObject({ reserved: 9 * hour });
  expect((await step('withdraw', { reason: 'in the next release' })).json.state).toBe('withdrawn');
  expect(await t.used('customization')).toMatchObject({ reserved: 0, drawn: 0 });
});

test('an accepted customization draws its hours once, and upgrade pre-checks see it', async () => {
  const { no, estimate, decide, step } = await request('Label');
  const text = expect.stringContaining(`/customizations/${no}`);
  expect(await t.mails(no)).toMatchObject([{ recipient: 'lei', payload: { text } }]);
  const estimated = await estimate(6);
  expect((await step('deliver', { note: 'done' })).status).toBe(409);
  expect((await decide(estimated)).state).toBe('approved');
  expect((await step('deliver', { note: 'done', hours: 7 })).status).toBe(422);
  expect((await decide(await step('deliver', { note: 'done' }), reject)).state).toBe('approved');
  expect(
    (await decide(await step('deliver', { note: 'fixed', hours: 5.5, worksWith: '<2.0.0' }))).state,
  ).toBe('accepted');
  expect(await t.used('customization')).toMatchObject({ reserved: 0, drawn: 5.5 * hour });
  const inventoryOf = await siteInventories(t.store, t.scope, t.clock.now);
  expect(inventoryOf(await t.store.registers.get(t.scope, 'sites', 'acme-shanghai')).customizations).toEqual([
    { id: no.toLowerCase(), name: 'Label', product: 'erp', worksWith: '<2.0.0' },
  ]);
});

test('an acceptance states the price of the actual hours, not of the estimate', async ({
  onTestFinished,
}) => {
  const entitlement = { unit: 'hours', amount: 10, per: 'year' };
  const billing = await openPreventive({
    customization: { included: true, entitlement, atZero: 'bill', rate: 80_000 },
  });
  onTestFinished(() => billing.close());
  const { estimate, decide, step } = await request('Label', billing);
  const moneyOf = async ({ approval }) =>
    (await billing.store.approvals.get(billing.scope, approval)).summary['zh-CN'].money.join('');
  const estimated = await estimate(16);
  expect(await moneyOf(estimated.json.estimate)).toMatch(/额度 10 小时.*额度 6 小时.*¥4,800.00/);
  await decide(estimated);
  const { json } = await step('deliver', { note: 'done', hours: 12 });
  expect(await moneyOf(json.delivery)).toMatch(/额度 10 小时.*额度 2 小时.*¥1,600.00/);
});

test('a protocol change opens one change for each customer, with the affected sites', async () => {
  const mes = (id, site, version) => ({ id, site, version, kind: 'MES', name: id, owner: 'IT' });
  await t.store.registers.put(
    t.scope,
    'interfaces',
    [mes('bohai-mes', 'bohai-tianjin', '1'), mes('gamma-mes', 'gamma-wuhan', '2')],
    'test',
  );
  const body = {
    kind: 'MES',
    version: '2',
    risk: 'normal',
    reason: 'new lot format',
    impact: 'orders pause',
    rollbackPlan: 'switch back',
  };
  const open = async () => (await t.post('ann', '/v1/interface-changes', body, 'once')).json;
  const { items } = await open();
  expect(items).toMatchObject([
    { kind: 'interface', sites: ['acme-shanghai'], items: ['acme-mes'] },
    { kind: 'interface', sites: ['bohai-tianjin'], items: ['bohai-mes'] },
  ]);
  expect((await open()).items.map(({ no }) => no)).toEqual(items.map(({ no }) => no));
  expect((await t.post('ann', '/v1/interface-changes', { ...body, kind: 'CRM' })).status).toBe(422);
});

const quote = { hours: 16, dueOn: '2026-02-01', note: 'one template' };
const approvalOf = ({ approval }) => t.store.approvals.get(t.scope, approval);
const charged = async (no) =>
  (await t.store.accounts.read(t.scope, { contract: 'acme-2026' })).statement.lines.filter(
    ({ reference, about }) => `${reference}${about}`.includes(no),
  );

test('a price is charged once, on acceptance, and uses no allowance', async () => {
  const { no, decide, step } = await request('Priced');
  const before = await t.used('customization');
  const mistyped = (await step('estimate', { ...quote, price: 30_000 })).json.estimate;
  await t.begin(mistyped.approval);
  const estimated = await step('estimate', { ...quote, price: 300_000 });
  expect(await step('estimate', { ...quote, price: 300_000 })).toEqual(estimated);
  expect((await approvalOf(mistyped)).state).toBe('expired');
  expect((await approvalOf(estimated.json.estimate)).summary['zh-CN'].money).toEqual([
    expect.stringContaining('报价 ¥3,000.00'),
  ]);
  await decide(estimated);
  const delivered = await step('deliver', { note: 'done', hours: 20 });
  expect(await charged(no)).toEqual([]);
  await decide(delivered);
  expect(await charged(no)).toMatchObject([{ kind: 'charge', amount: 300_000, isPrice: true }]);
  expect(await t.used('customization')).toEqual(before);
});

test('staff record an agreement by phone or on paper, but not against the owner’s decision', async () => {
  const { no, step } = await request('By phone');
  const { json } = await step('estimate', {
    ...quote,
    price: 50_000,
    product: 'erp',
    agreed: { via: 'phone', name: '钱总' },
  });
  expect(json).toMatchObject({
    state: 'approved',
    estimate: { agreed: { via: 'phone', by: { id: 'ann' } } },
  });
  await t.sign('owen', (await step('deliver', { note: 'done' })).json.delivery.approval, reject);
  expect((await step('agree', { via: 'paper' })).status).toBe(409);
  await followCustomization(t.deps, { tenant: 'north', id: no });
  const { delivery } = (await step('deliver', { note: 'fixed' })).json;
  await t.begin(delivery.approval);
  const replies = await Promise.all([1, 2].map(() => step('agree', { via: 'paper' })));
  expect(replies.map(({ status }) => status).sort()).toEqual([200, 409]);
  expect((await approvalOf(delivery)).state).toBe('expired');
  expect(await charged(no)).toMatchObject([{ amount: 50_000 }]);
  expect((await t.store.registers.get(t.scope, 'sites', 'acme-shanghai')).customizations.at(-1).name).toBe(
    'By phone',
  );
});

test('without entered terms, only a price of 0 makes it free', async () => {
  const moneyOf = async (price) => {
    const { no } = (
      await t.post('ann', '/v1/customizations', {
        site: 'bohai-tianjin',
        title: `${price}`,
        description: '费用3000元',
      })
    ).json;
    const { json } = await t.post('ann', `/v1/customizations/${no}/estimate`, { ...quote, price });
    return (await approvalOf(json.estimate)).summary['zh-CN'].money.join('');
  };
  expect(await moneyOf(undefined)).toBe('本单未列价格，如有费用由双方另行商定。');
  expect(await moneyOf(0)).toContain('不另收费');
});

test('a price needs no hours, and leads both summaries', async () => {
  const { no, decide, step } = await request('Fixed price');
  const terms = { ...quote, product: 'erp', hours: undefined };
  expect((await step('estimate', terms)).status).toBe(422);
  for (const [name, body] of [
    ['estimate', { ...terms, price: 600_000 }],
    ['deliver', { note: 'done' }],
  ]) {
    const sent = await step(name, body);
    const { summary, statement } = await approvalOf(sent.json.delivery ?? sent.json.estimate);
    expect(summary['zh-CN'].request).toContain('价格 ¥6,000.00');
    expect(JSON.stringify([summary, statement])).not.toContain('小时');
    await decide(sent);
  }
  expect(await charged(no)).toMatchObject([{ amount: 600_000 }]);
});
