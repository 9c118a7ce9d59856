/** Accounts that 0.4.0 has kept: each balance is the same after the upgrade, or staff are shown the difference. */
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { dayAt } from '@perennial/domain/time/china';
import { addDays } from '@perennial/domain/time/dates';
import { expect, test } from 'vitest';
import { buildOf } from './builds.ts';
import { clientOf } from './client.ts';
import { startIn } from './start.ts';

const today = dayAt(Date.now());
const year = Number(today.slice(0, 4));
const termOf = (first) => ({ from: `${first}-01-01`, to: `${first}-12-31` });

/** Each customer has last year's contract for ¥12,000 and this year's for ¥36,000. */
const customers = {
  'unpaid': {},
  'by-contract': { pay: [[`contracts/by-contract-${year}`, 5_000_000]] },
  'by-customer': { pay: [['customers/by-customer', 4_800_000]] },
  'old-debt': { pay: [['customers/old-debt', 3_600_000]] },
  'reversed': { pay: [['customers/reversed', 100_000]], reverse: true },
  'taxed': {
    terms: { annualFee: { currency: 'CNY', amount: 5_000_000 }, instalments: 'month', tax: { percent: 13 } },
  },
  'amended': { amendment: { annualFee: { currency: 'CNY', amount: 4_800_000 } } },
};

const enter = async (call, customer, { terms, pay = [], reverse, amendment }) => {
  await call('PUT', 'registers/customers', { rows: [{ id: customer, name: customer }] });
  const { file } = await call('GET', `contracts/${(await call('GET', 'contracts')).items[0].id}/source`);
  const { matrix, levels, timeZone } = file;
  const fileOf = (first, amount) => ({
    id: `${customer}-${first}`,
    customer,
    matrix,
    levels,
    timeZone,
    ...termOf(first),
    autoCloseAfter: '120h',
    reopenWithin: '336h',
    annualFee: { currency: 'CNY', amount },
    ...terms,
  });
  await call('POST', 'contracts', fileOf(year - 1, 1_200_000));
  await call('POST', 'contracts', fileOf(year, 3_600_000));
  if (amendment)
    await call('POST', `contracts?effectiveFrom=${addDays(today, -1)}`, { ...fileOf(year, 0), ...amendment });
  for (const [door, amount] of pay) {
    const { no } = await call('POST', `${door}/payments`, { amount, paidOn: today, reference: 'bank' });
    if (reverse) await call('POST', `${door}/payments/reverse`, { no, reason: 'wrong' });
  }
};

const balancesOf = async (call) => {
  const accounts = await Promise.all(
    Object.keys(customers).map((id) => call('GET', `customers/${id}/account`)),
  );
  return Object.fromEntries(
    accounts.flatMap(({ contracts }) => contracts.map(({ contract, balance }) => [contract, balance])),
  );
};

test('the balances of 0.4.0 stay, but for the listed differences', { timeout: 900_000 }, async () => {
  const old = await buildOf('0d1bbbf9a');
  const [dir, portBase] = [join(old, 'data'), await randomBase()];
  const { ready, stop } = await startIn(old, dir, portBase, {});
  for (const [id, account] of Object.entries(customers)) await enter(clientOf(ready), id, account);
  const expected = await balancesOf(clientOf(ready));
  await stop();

  const call = clientOf((await startIn(rootOf(), dir, portBase, {})).ready);
  const { upgradeDifferences } = await call('GET', 'receivables');
  for (const { contract, amount } of upgradeDifferences) expected[contract] += amount;
  expect(await balancesOf(call)).toEqual(expected);
  expect(new Set(upgradeDifferences.map(({ contract }) => contract))).toEqual(
    new Set([`old-debt-${year - 1}`, `old-debt-${year}`, `taxed-${year - 1}`]),
  );
});
