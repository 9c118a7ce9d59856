/** A customer's ledger through the API. The expected amounts were worked out on paper. */

import { vendorOf } from '@perennial/domain/scope/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { february, openFebruary } from '../../../testing/february.ts';
import { jobs } from '../jobs.ts';
import { statementDocument } from '../report/document.ts';

const first = '2026-02-15..2026-05-14';
let t: Awaited<ReturnType<typeof openFebruary>>;
beforeAll(async () => {
  t = await openFebruary();
  t.goTo('2026-12-30');
});
afterAll(() => t.close());

const get = (path) => t.get(path, 'lei');
const statusOf = async (path, body = {}) => (await t.say('lei', 'POST', `/v1/${path}`, body)).status;
const statement = (id, period = '2026-02-15..2027-02-14') =>
  get(`contracts/${id}/statement?period=${period}`);
const lines = async (...of) =>
  (await statement(...of)).lines.map(({ date, kind, amount }) => `${date} ${kind} ${amount}`);
const ledger = async (id) => (await get(`customers/${id}/ledger`)).items;
const pay = (id, amount, over = {}) =>
  t.post(`contracts/${id}/payments`, { amount, paidOn: '2026-03-05', reference: '服务费', ...over });
/** A new customer with a contract of the same id. */
const signUp = async (id, over = {}) => {
  const acme = await t.store.registers.get(t.scope, 'customers', 'acme');
  await t.store.registers.put(t.scope, 'customers', [{ ...acme, id, name: id }], 'new');
  const file = { ...february, id, customer: id, ...over };
  await t.post('contracts', file);
  return file;
};

test('the daily task posts and logs the instalments of an account that nobody has opened', async () => {
  await jobs.tasks.postLedgers({ ...t.deps, logger: console });
  expect(await t.store.ledgers.entries({ ...t.scope, customer: 'acme' })).toHaveLength(4);
});

test('a mistyped payment is void on its own date, and stays in the ledger', async () => {
  const { no } = await pay('feb', 864_000);
  await t.post('contracts/feb/payments/reverse', { no, reason: 'mistyped' });
  await pay('feb', 86_400);
  expect(await lines('feb', first)).toEqual(['2026-02-15 fee 3000000', '2026-03-05 payment -86400']);
  expect((await t.get('customers/acme/ledger', 'owen')).items.slice(4)).toMatchObject([
    { seq: 5, amount: -864_000 },
    { amount: 864_000, date: '2026-03-05', corrects: 5 },
    { amount: -86_400 },
  ]);
});

test('the vendor hears when a reversed invoice outdates a statement, and when the next is confirmed', async () => {
  await t.giveAddress('lei');
  const { no } = await t.post('contracts/feb/account-items', {
    kind: 'invoice',
    amount: 9,
    date: '2026-03-01',
    reference: '1',
  });
  const submit = () => t.post('contracts/feb/statement', { period: first });
  const outdated = await submit();
  const whyOutdated = async () => (await t.get(`approvals/${outdated.approval}`, 'owen')).outdated;
  expect(await whyOutdated()).toBeUndefined();
  await t.post('contracts/feb/account-items/reverse', { no, reason: 'mistyped' });
  expect(await whyOutdated()).toContain('has changed');
  await expect(t.sign(outdated.approval)).rejects.toThrow('has changed');
  await jobs.tasks.postLedgers({ ...t.deps, logger: console });
  const current = await submit();
  await t.sign(current.approval);
  expect(await t.mailAbout(outdated.no)).toMatchObject([
    { payload: { subject: expect.stringContaining('outdated') } },
  ]);
  expect(await t.mailAbout(current.no)).toMatchObject([
    { payload: { subject: expect.stringContaining('has confirmed') } },
  ]);
});

test('an identical payment is refused, unless it is separate; a retry of that counts once too', async () => {
  await signUp('twins');
  await pay('twins', 500_000);
  await expect(pay('twins', 500_000)).rejects.toThrow('"code":"identical"');
  const body = { amount: 500_000, paidOn: '2026-03-05', reference: '服务费', separate: true };
  for (const _ of [1, 2]) await t.say('lei', 'POST', '/v1/contracts/twins/payments', body, 'the-same-key');
  expect((await statement('twins')).totals.payment).toBe(-1_000_000);
});

test('readers and writers at once post everything once', async () => {
  await signUp('busy');
  await Promise.all([1, 2, 3, 4].flatMap((amount) => [pay('busy', amount), statement('busy')]));
  expect((await ledger('busy')).map(({ seq }) => seq)).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
});

test('charges and discounts bear tax and age from their due dates, and an invoice moves nothing', async () => {
  await signUp('taxed', { instalments: 'half-year', tax: { percent: 6 }, paymentDays: 30 });
  const item = { kind: 'charge', amount: 100_000, date: '2026-12-01', reference: '差旅费' };
  const record = (over) => t.post('contracts/taxed/account-items', { ...item, ...over });
  await record({});
  await record({ kind: 'discount', amount: 50_000 });
  await record({ kind: 'invoice', amount: 6_360_000 });
  await t.post('contracts/taxed/account-items/reverse', {
    no: (await record({ amount: 7 })).no,
    reason: 'wrong',
  });
  await pay('taxed', 6_000_000);
  expect(await statement('taxed')).toMatchObject({
    totals: { fee: 12_000_000, charge: 100_000, discount: -50_000, tax: 723_000 },
    invoiced: 6_360_000,
    closing: 6_773_000,
  });
  expect((await get('customers/taxed/account')).balances).toMatchObject([
    { ageing: { notDue: 106_000, upTo180: 6_360_000, upTo365: 307_000 } },
  ]);
  for (const over of [{ amount: -1 }, { date: '2026-12-31' }, { dueOn: '2026-11-30' }, { currency: 'USD' }])
    expect(await statusOf('contracts/taxed/account-items', { ...item, ...over })).toBe(422);
});

test('an ended contract’s debt counts once the vendor confirms it', async () => {
  const file = await signUp('late');
  await t.post('contracts', { ...file, id: 'late-2025', from: '2025-02-15', to: '2026-02-14' });
  await pay('late', 12_000_000);
  await pay('late-2025', 6_000_000);
  expect((await get('customers/late/account')).balances).toMatchObject([
    { balance: 0, unconfirmed: 6_000_000 },
  ]);
  expect(await statusOf('contracts/late/confirm-debt')).toBe(409);
  expect((await t.post('contracts/late-2025/confirm-debt')).balances).toMatchObject([
    { balance: 6_000_000, unconfirmed: 0 },
  ]);
  expect(await statement('late')).toMatchObject({ closing: 0, hasOtherBalances: true });
  expect(await pay('late', 1, { paidOn: '2016-03-05' })).toMatchObject({ isEarly: true });
});

test('a sum paid before moving in counts from its day, and no earlier balance can be signed', async () => {
  await signUp('moved');
  const open = (input) =>
    t.store.openings.put(vendorOf(t.scope), 'moved', { ...input, reason: 'as in the books' });
  await open({ paid: 9_000_000 });
  expect((await lines('moved')).at(-1)).toBe('2026-12-29 opening -9000000');
  expect(await statement('moved', first)).toMatchObject({ unknownBefore: '2026-12-29' });
  expect(await statusOf('contracts/moved/statement', { period: first })).toBe(409);
  expect(await statement('moved', '2026-Q4')).toMatchObject({ isOpeningUnknown: true, closing: 3_000_000 });
  const { no, approval } = await t.post('contracts/moved/statement', { period: '2026-Q4' });
  const document = statementDocument(await t.store.accounts.read(t.scope, { no }), 'zh-CN', {
    issuer: {},
    nameOf: (_, id) => id,
  });
  expect(document.figures).toEqual([{ label: '期末余额', value: '¥30,000.00' }]);
  expect(JSON.stringify([document, await get(`approvals/${approval}`)])).not.toMatch(/无法确定|未扣除/);
  await open({ balance: 1_000_000 });
  expect(await pay('moved', 300)).toMatchObject({ isInOpening: true });
  await pay('moved', 400_000, { paidOn: '2026-12-30' });
  expect((await statement('moved')).closing).toBe(600_000);
});

test('new instalments and a new currency leave the past alone, and currencies are never added', async () => {
  const file = await signUp('abroad', { to: '2028-02-14' });
  const before = await ledger('abroad');
  const payment = { amount: 1, paidOn: '2026-12-01', reference: 'x', currency: 'USD' };
  expect(await statusOf('contracts/abroad/payments', payment)).toBe(422);
  const annualFee = { currency: 'USD', amount: 1_800_000 };
  await t.post('contracts?reason=agreed', { ...file, instalments: 'year' });
  await t.post('contracts?reason=agreed&effectiveFrom=2027-02-15', {
    ...file,
    instalments: 'year',
    annualFee,
  });
  expect(await ledger('abroad')).toEqual(before);
  t.goTo('2027-03-01');
  await pay('abroad', 2_000_000, { paidOn: '2027-03-01', currency: 'CNY' });
  expect(await statement('abroad', first)).toMatchObject({ currency: 'CNY', closing: 3_000_000 });
  expect(await get('contracts/abroad/statement')).toMatchObject({
    currency: 'USD',
    closing: 1_800_000,
    otherCurrencies: [{ currency: 'CNY', closing: 10_000_000 }],
  });
  const { items, totals } = await get('receivables');
  expect(items.filter(({ customer }) => customer === 'abroad')).toMatchObject([
    { balance: 10_000_000 },
    { balance: 1_800_000 },
  ]);
  expect(totals.find(({ currency }) => currency === 'USD').balance).toBe(1_800_000);
});
