/** A bookkeeper's work through the API. Last year's fee is 16,000, and this year's 36,000. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { february, openFebruary } from '../../../testing/february.ts';
import { jobs } from '../jobs.ts';

let t: Awaited<ReturnType<typeof openFebruary>>;
let secret: string;
beforeAll(async () => {
  t = await openFebruary();
  t.goTo('2026-12-30');
  ({ secret } = await t.store.keys.create(t.scope, {
    role: 'bookkeeper',
    name: 'books',
    expiresAt: Date.parse('2028-01-01'),
  }));
});
afterAll(() => t.close());

const call = (method, path, body?) =>
  t.world.as(undefined, method, `/v1/${path}`, { body, headers: { authorization: `Bearer ${secret}` } });
const get = async (path) => (await call('GET', path)).json;
const fee = (amount, currency = 'CNY') => ({ annualFee: { currency, amount } });

const customer = async (id, years = { 2025: fee(16_000), 2026: fee(36_000) }) => {
  const acme = await t.store.registers.get(t.scope, 'customers', 'acme');
  await t.store.registers.put(t.scope, 'customers', [{ ...acme, id, name: id }], 'new');
  for (const [year, terms] of Object.entries(years))
    await t.post('contracts', {
      ...february,
      id: `${id}-${year}`,
      customer: id,
      from: `${year}-01-01`,
      to: `${year}-12-31`,
      instalments: 'year',
      ...terms,
    });
  const post = async (path, body) => (await call('POST', `customers/${id}/payments${path}`, body)).json;
  return {
    post,
    pay: (amount, more = {}) => post('', { amount, paidOn: '2026-03-05', ...more }),
    owed: async () => (await get(`customers/${id}/account`)).contracts.map(({ balance }) => balance),
  };
};

test('one transfer settles two contracts, once, and is reversed as a whole', async () => {
  const { pay, owed } = await customer('both');
  const both = await Promise.all([pay(52_000), pay(52_000)]);
  const [{ no }, again] = both[0].no ? both : both.toReversed();
  expect([again.errors, await owed()]).toMatchObject([[{ code: 'identical' }], [0, 0]]);
  expect((await get('contracts/both-2025/payments')).items).toMatchObject([
    { no, amount: 16_000, total: 52_000 },
  ]);
  await call('POST', 'contracts/both-2025/payments/reverse', { no, reason: 'another customer’s' });
  expect(await owed()).toEqual([16_000, 36_000]);
});

test('a contract’s own payment settles other debts with its rest, unless the bookkeeper allocates it', async () => {
  const { post, pay, owed } = await customer('own');
  const { no } = await t.post('contracts/own-2026/payments', {
    amount: 52_000,
    paidOn: '2026-03-05',
    reference: 'x',
  });
  expect(await pay(52_000, { reference: 'x' })).toMatchObject({ status: 409, messageParams: { no } });
  expect(await owed()).toEqual([0, 0]);
  await post('/allocate', { no, allocation: [{ contract: 'own-2026', amount: 40_000 }] });
  expect(await owed()).toEqual([4_000, -4_000]);
  for (const [contract, amount] of [
    ['own-2026', 52_001],
    ['own-2026', -1],
    ['feb', 1],
  ])
    expect((await post('/allocate', { no, allocation: [{ contract, amount }] })).code).toBe(
      'request.invalid',
    );
  await post('/allocate', { no, allocation: [] });
  expect(await owed()).toEqual([0, 0]);
});

test('a refund returns the prepayment, and then reopens the newest debt', async () => {
  const { pay, owed } = await customer('back');
  await pay(60_000);
  await pay(-10_000, { paidOn: '2026-04-01' });
  expect(await owed()).toEqual([0, 2_000]);
});

test('a payment skips what the opening position says was paid, even if that is dated later', async () => {
  const { pay, owed } = await customer('moved');
  await t.store.openings.put(t.scope, 'moved-2025', { paid: 16_000, reason: 'the books' });
  await pay(30_000);
  expect(await owed()).toEqual([0, 6_000]);
});

test('a payment settles only its own currency', async () => {
  const { pay, owed } = await customer('abroad', { 2025: fee(16_000), 2026: fee(5_000, 'USD') });
  for (const currency of [undefined, 'EUR'])
    expect((await pay(1, { currency })).errors).toMatchObject([{ path: '/currency' }]);
  await pay(6_000, { currency: 'USD' });
  expect(await owed()).toEqual([16_000, -1_000]);
});

test('receivables keep overdue, not yet due and prepaid apart', async () => {
  const terms = { ...fee(48_000, 'GBP'), from: '2026-07-01', to: '2028-06-30', instalments: 'quarter' };
  await (await customer('slow', { 2026: terms })).pay(12_000);
  await (await customer('early', { 2026: terms })).pay(48_000);
  expect((await get('receivables')).totals.find(({ currency }) => currency === 'GBP')).toMatchObject({
    overdue: 12_000,
    notYetDue: 24_000,
    prepaid: 24_000,
    unpaid: 36_000,
    balance: -12_000,
  });
});

test('a bookkeeper submits statements, and reaches nothing but money', async () => {
  const { state, approval } = (await call('POST', 'contracts/feb/statement', { period: '2026-Q2' })).json;
  expect([state, (await get(`approvals/${approval}`)).state]).toEqual(['pending', 'pending']);
  const other = await t.post('approvals', {
    subject: { type: 'document', id: 'plan' },
    gate: 'review',
    customer: 'acme',
    title: 'Plan',
    statement: { 'zh-CN': '同意', 'en': 'Agreed' },
    record: { type: 'plan', id: 'plan', version: 1, hash: 'a'.repeat(64) },
    policy: 'change',
  });
  await expect
    .poll(async () => (await t.get('approvals', 'lei')).items.map(({ no }) => no))
    .toContain(other.no);
  expect((await call('GET', `approvals/${other.no}`)).status).toBe(404);
  expect((await get('approvals')).items.map(({ no }) => no)).toEqual([approval]);
  for (const path of ['tickets/T-1001', 'contracts/feb/signed-reports', 'registers/people', 'documents'])
    expect((await call('GET', path)).status, path).toBe(403);
  expect((await call('POST', 'contracts', february)).status).toBe(403);
});

test('each new bank account alerts the administrators, and changes no statement’s hash', async () => {
  const lei = await t.store.registers.get(t.scope, 'people', 'lei');
  await t.store.registers.put(
    t.scope,
    'people',
    [{ ...lei, id: 'boss', roles: ['administrator'], contacts: { email: 'boss@example.com' } }],
    'new',
  );
  const { hash } = await get('contracts/feb/statement');
  const set = (account, taxNumber?) =>
    call('POST', 'payee', { accountName: '甬信', bank: '宁波银行', account, taxNumber });
  expect((await set('见合同')).status).toBe(422);
  for (const account of ['11111', '２２２２２', '22222']) await set(account);
  await set('22222', '91330200ma2xxxxx0a');
  const alerts = await t.mailAbout('payee');
  expect(alerts.map(({ recipient }) => recipient)).toEqual(['boss', 'boss']);
  expect(alerts.map(({ payload }) => payload.text)).toContainEqual(expect.stringMatching(/11111\n.*22222/));
  expect(await t.get('contracts/feb/statement')).toMatchObject({
    hash,
    payee: { account: '22222', taxNumber: '91330200MA2XXXXX0A', changedOn: '2026-12-30' },
  });
});

test('the owner gets one mail for a credit', async () => {
  await t.giveAddress('owen');
  await t.answeredAfter(90);
  const [{ id }] = (await get('credits')).items;
  await jobs.tasks.postLedgers({ ...t.deps, logger: console });
  const mails = await t.mailAbout(id);
  expect(mails).toMatchObject([
    { recipient: 'owen', payload: { subject: expect.stringContaining('¥200.00') } },
  ]);
  await t.post(`credits/${id}/agree`, { reason: 'right' });
  expect(await t.mailAbout(id)).toEqual(mails);
});

test('a training is recorded from names, charged once, and cancelled with its price', async () => {
  const body = {
    customer: 'acme',
    title: '月结',
    heldOn: '2026-12-01',
    people: ['owen'],
    names: ['王芳', '王芳'],
    price: 1_500,
  };
  const charges = async () => (await get('contracts/feb/statement')).totals.charge;
  const held = await t.post('held-trainings', body);
  expect(held.attendees).toEqual([
    { name: 'Printed owen', person: 'owen' },
    { name: '王芳' },
    { name: '王芳' },
  ]);
  expect([await t.post('held-trainings', body), await charges()]).toEqual([held, 1_500]);
  for (const wrong of [{ people: ['bo'] }, { people: [], names: [] }, { heldOn: '2026-12-31' }, { price: 9 }])
    await expect(t.post('held-trainings', { ...body, ...wrong })).rejects.toThrow('request.invalid');
  await t.post(`held-trainings/${held.no}/cancel`);
  expect(await charges()).toBeUndefined();
});

test('a prepayment moves to the renewal on its first day, and a confirmed statement stays', async () => {
  await call('POST', 'customers/acme/payments', { amount: 20_000_000, paidOn: '2026-07-01' });
  await t.sign((await t.post('contracts/feb/statement', { period: '2026-Q3' })).approval);
  const confirmed = await get('contracts/feb/statement?period=2026-Q3');
  await t.post('contracts', { ...february, id: 'next', from: '2027-02-15', to: '2028-02-14' });
  t.goTo('2027-02-20');
  expect(await get('contracts/next/statement')).toMatchObject({
    opening: 0,
    closing: 0,
    lines: expect.arrayContaining([expect.objectContaining({ kind: 'payment', date: '2027-02-15' })]),
  });
  expect(await get('contracts/feb/statement?period=2026-Q3')).toEqual(confirmed);
  expect(await get('contracts/feb/statement?period=2026-Q4')).toMatchObject({
    opening: confirmed.closing,
    totals: { adjustment: 0 },
  });
});
