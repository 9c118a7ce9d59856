/** A renewed year is billed and paid before it starts, and reading an account writes nothing. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { february, openFebruary } from '../../../testing/february.ts';

let t: Awaited<ReturnType<typeof openFebruary>>;
beforeEach(async () => {
  t = await openFebruary();
});
afterEach(() => t.close());

const pay = (path, yuan, paidOn) =>
  t.post(`${path}/payments`, { amount: yuan * 100, paidOn, reference: paidOn });
const owed = async () =>
  Object.fromEntries(
    (await t.get('customers/acme/account')).contracts.map(({ contract, balance }) => [
      contract,
      balance / 100,
    ]),
  );

test.each(['customers/acme', 'contracts/feb-2027'])('the bill is paid through %s', async (door) => {
  await pay('contracts/feb', 120_000, '2026-03-01');
  t.goTo('2027-01-05');
  const { next } = await t.post('contracts/feb/renewal', { fee: 12_600_000, onPaper: true });
  const bill = await t.get(`contracts/${next}/statement`);
  expect(bill).toMatchObject({ isAdvance: true, closing: 3_150_000 });
  const { approval } = await t.post(`contracts/${next}/statement`, { period: bill.period.name });
  expect((await t.get('customers/acme/account')).balances).toMatchObject([{ balance: 0 }]);
  await pay(door, 31_500, '2027-01-05');
  await t.sign(approval);
  expect(await t.get(`contracts/${next}/statement`)).toMatchObject({
    opening: 0,
    lines: [{ kind: 'payment', date: '2027-01-05' }, { kind: 'fee' }],
    closing: 0,
  });
  expect(await owed()).toMatchObject({ feb: 0, [next]: -31_500 });
  t.goTo('2027-02-15');
  expect(await owed()).toMatchObject({ feb: 0, [next]: 0 });
});

test('a bill says what is left after the credit of another contract', async () => {
  await t.store.openings.put(t.scope, 'feb', { paid: 12_200_000, moneyOn: '2026-02-28' });
  t.goTo('2027-01-05');
  const { next } = await t.post('contracts/feb/renewal', { fee: 12_600_000, onPaper: true });
  const { approval } = await t.post(`contracts/${next}/statement`, { period: '2027-02-15..2028-02-14' });
  expect(JSON.stringify(await t.get(`approvals/${approval}`))).toContain(
    '可抵扣 ¥2,000.00，抵扣后应付 ¥29,500.00',
  );
});

test('a payment settles the running year before a debt that nobody has confirmed', async () => {
  const terms = { id: 'last', from: '2024-02-15', to: '2025-02-14', instalments: 'year' };
  await t.post('contracts', { ...february, ...terms });
  await pay('customers/acme', 125_000, '2026-03-01');
  expect(await owed()).toMatchObject({ feb: -90_000, last: 115_000 });
});

test.each([
  [50_000, 5_650_000],
  [100_000, 11_300_000],
])('monthly instalments of %i add up to the fee with its tax', async (yuan, total) => {
  const annualFee = { currency: 'CNY', amount: yuan * 100 };
  const terms = {
    id: 'taxed',
    from: '2024-01-01',
    to: '2024-12-31',
    instalments: 'month',
    tax: { percent: 13 },
  };
  await t.post('contracts', { ...february, ...terms, annualFee });
  expect((await t.get('contracts/taxed/statement?period=2024')).closing).toBe(total);
});

test('no read posts to the ledger', async () => {
  const stored = () => t.store.ledgers.entries({ ...t.scope, customer: 'acme' });
  t.goTo('2026-06-01');
  const before = await stored();
  for (const path of [
    'contracts/feb/statement',
    'contracts/feb/payments',
    'customers/acme/account',
    'receivables',
  ])
    await t.get(path, 'lei');
  expect((await t.get('customers/acme/ledger')).items).toHaveLength(2);
  expect(await stored()).toEqual(before);
});
