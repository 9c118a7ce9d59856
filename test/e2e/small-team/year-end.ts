/** The contract turns out to have begun ten months ago, so its accounts and its review are due. */
import { lastEndedPeriod } from '@perennial/domain/contracts/contract/periods';
import { dayAt } from '@perennial/domain/time/china';
import { addDays } from '@perennial/domain/time/dates';
import { expect, vi } from 'vitest';
import { signFromMail } from './owner.ts';
import { longWait } from './steps.ts';
import type { World } from './world.ts';

const contractOf = async ({ call }: World) => (await call('GET', '/v1/contracts')).items[0];

export const signAmendment = async (world: World): Promise<void> => {
  const { file } = await world.call('GET', `/v1/contracts/${(await contractOf(world)).id}/source`);
  const from = addDays(dayAt(Date.now()), -300);
  const amended = {
    ...file,
    from,
    to: addDays(from, 364),
    annualFee: { currency: 'CNY', amount: 15_000_000 },
  };
  await world.call('POST', `/v1/contracts?reason=按纸质合同补录&effectiveFrom=${from}`, amended);
  await signFromMail(world, /amendment/, '¥150,000.00', `开始日期：${file.from} → ${from}`);
  await expect.poll(() => contractOf(world)).toMatchObject({ from });
};

export const signStatement = async (world: World): Promise<void> => {
  const contract = await contractOf(world);
  const path = `/v1/contracts/${contract.id}`;
  await world.call('POST', `${path}/payments`, {
    amount: 5_000_000,
    paidOn: contract.from,
    reference: '首付款',
  });
  const period = lastEndedPeriod(contract, 'quarter', Date.now())?.name;
  await world.call('POST', `${path}/statement`, { period });
  await signFromMail(world, /^ST-/, '贵司尚应支付 ¥100,000.00');
  const printed = await world.page.request.get(
    `${world.stack.ready.console}/exports/statement.html?no=ST-1001`,
  );
  expect(await printed.text()).toMatch(/华信医疗软件.*客户已确认.*贵司应付 ¥100,000.00/s);
};

export const signAnnualReview = async (world: World): Promise<void> => {
  const { from } = await contractOf(world);
  const { id } = await vi.waitFor(
    async () =>
      (await world.call('GET', '/v1/contract-years')).items.find((year) => year.from === from) ??
      expect.fail(`no contract year begins on ${from}`),
    { ...longWait, interval: 1_000 },
  );
  await world.call('POST', `/v1/contract-years/${id}/annual-reviews`, {});
  await signFromMail(world, /^AR-/, '不代表同意续约', '我司共受理工单 ');
};
