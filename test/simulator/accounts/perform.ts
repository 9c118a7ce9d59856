/** Takes a step through the product's doors, and notes in the model what it should have done. */
import type { JsonObject } from '../json.ts';
import { day } from '../times.ts';
import { call, post } from '../world/client.ts';
import { quickContract } from '../world/contract.ts';
import { putRows } from '../world/found.ts';
import { founderOf, type Vendor, type World } from '../world/model.ts';
import { accountFaults, amendmentFaults, ownerOf } from './check.ts';
import {
  type Account,
  type Contract,
  dayRate,
  feeUnit,
  includedDays,
  lastDayOf,
  plusDays,
  plusMonths,
  yearCost,
} from './model.ts';
import type { AccountStep, StepOf } from './steps.ts';

/** `file` is this year's contract as the vendor keeps it, with every edit so far. */
type Desk = { world: World; vendor: Vendor; account: Account; file: JsonObject };

const desks = new WeakMap<World, Map<string, Desk>>();

const postAs = <Result = JsonObject>(
  { world, vendor }: Desk,
  path: string,
  body: JsonObject = {},
): Promise<Result> => post<Result>(world, founderOf(vendor), path, body);

const contractOf = (
  { account: { contracts, today } }: Desk,
  year: 'last' | 'this' | 'next',
): Contract | undefined =>
  contracts.find((one) => year === (one.from > today ? 'next' : lastDayOf(one) < today ? 'last' : 'this'));

const money = (units: number): JsonObject => ({ currency: 'CNY', amount: units * feeUnit });

const note = (
  { account }: Desk,
  id: string,
  from: string,
  instalments: Contract['instalments'],
  fee: number,
): void => {
  const fees = [{ on: from, fee: fee * feeUnit }];
  account.contracts.push({
    id,
    from,
    instalments,
    fees,
    prices: [],
    visits: new Map(),
    enteredAfter: account.payments.length,
  });
};

const open = async (
  desk: Desk,
  { customer, monthsAgo, instalments, fee, lastFee }: StepOf<'open'>,
): Promise<void> => {
  const { world, vendor, account } = desk;
  await putRows(world, vendor, 'customers', [
    { id: customer, name: `账务客户${customer.replace(/\D/g, '')}号` },
  ]);
  await putRows(world, vendor, 'sites', [{ id: customer, name: '一厂', customer }]);
  await postAs(desk, `/v1/customers/${customer}/people`, {
    name: '马丽',
    email: ownerOf(account),
    isOwner: true,
  });
  const { credits, services, ...terms } = quickContract(customer, 1);
  const onSite = {
    included: true,
    entitlement: { unit: 'days', amount: includedDays, per: 'year' },
    atZero: 'bill',
    rate: dayRate,
  };
  const start = plusMonths(account.today.replace(/(29|30|31)$/, '28'), -monthsAgo);
  for (const [from, units] of [
    [plusMonths(start, -12), lastFee],
    [start, fee],
  ] as const) {
    if (units === undefined) continue;
    const id = `${customer}-${from.slice(0, 4)}`;
    desk.file = {
      ...terms,
      id,
      from,
      to: lastDayOf({ from }),
      instalments,
      annualFee: money(units),
      services: { ...Object(services), desk: onSite },
    };
    await postAs(desk, '/v1/contracts', desk.file);
    note(desk, id, from, instalments, units);
  }
};

const amend = async (
  desk: Desk,
  contract: Contract,
  { door, inDays, fee, paymentDays }: StepOf<'amend'>,
): Promise<void> => {
  const { world, vendor, account } = desk;
  const on = plusDays(account.today, inDays ?? 0);
  if (on < contract.from) return;
  const edit = {
    ...(fee !== undefined && { annualFee: money(fee) }),
    ...(paymentDays !== undefined && { paymentDays }),
  };
  const source = await call<{ file: JsonObject; editedFrom: number }>(
    world,
    founderOf(vendor),
    `/v1/contracts/${contract.id}/source`,
  );
  desk.file = { ...desk.file, ...edit };
  const query = new URLSearchParams({
    agreed: 'true',
    reason: '双方约定',
    ...(inDays !== undefined && { effectiveFrom: on }),
    ...(door === 'form' && { editedFrom: `${source.editedFrom}` }),
  });
  const [earlier, before] = [new Set(await world.mailbox.all()), yearCost(contract)];
  await postAs(desk, `/v1/contracts?${query}`, door === 'own-file' ? desk.file : { ...source.file, ...edit });
  if (fee !== undefined) contract.fees.push({ on, fee: fee * feeUnit });
  if (yearCost(contract) === before) return;
  for (const fault of await amendmentFaults(world, account, earlier, yearCost(contract))) world.report(fault);
};

/** Answers a question that was asked some days ago, after a visit from that morning until yesterday evening. */
const serve = async (desk: Desk, contract: Contract, days: number): Promise<void> => {
  const { vendor, account } = desk;
  const first = plusDays(account.today, -days);
  if (first < contract.from) return;
  const at = `${first}T09:00:00+08:00`;
  const { no } = await postAs<{ no: string }>(desk, '/v1/tickets', {
    type: 'question',
    title: '月结前核对库存',
    description: '请协助核对',
    site: account.customer,
    module: vendor.modules[0] ?? '',
    impact: 'user',
    urgency: 'low',
    channel: 'phone',
    requester: { name: '王芳' },
    ...(days > 0 && { reportedAt: at }),
  });
  if (days > 0) {
    const visit = { engineer: founderOf(vendor).id, purpose: '现场核对', requestedAt: at, checklist: [] };
    const { id } = await postAs<{ id: string }>(desk, `/v1/tickets/${no}/visits`, visit);
    await postAs(desk, `/v1/visits/${id}/check-in`, { at });
    await postAs(desk, `/v1/visits/${id}/check-out`, { summary: '已核对', at: `${day(-1)}T17:00:00+08:00` });
    contract.visits.set(id, days);
  }
  await postAs(desk, `/v1/tickets/${no}/answer`, { text: '已核对无误' });
  await postAs(desk, `/v1/tickets/${no}/close`);
};

const act = async (desk: Desk, step: AccountStep): Promise<unknown> => {
  const { world, vendor, account } = desk;
  const { customer, today, payments } = account;
  if (step.action === 'open') return open(desk, step);
  const current = contractOf(desk, 'this');
  if (!current) return undefined;
  switch (step.action) {
    case 'amend':
      return amend(desk, current, step);
    case 'pay': {
      const named = step.year && contractOf(desk, step.year)?.id;
      const path = named ? `/v1/contracts/${named}/payments` : `/v1/customers/${customer}/payments`;
      const body = { amount: step.amount, paidOn: today, reference: `回单 ${payments.length}` };
      return payments.push({
        no: (await postAs<{ no: string }>(desk, path, body)).no,
        amount: step.amount,
        named,
      });
    }
    case 'reverse': {
      const payment = payments[step.payment];
      if (!payment) return undefined;
      payment.isReversed = true;
      const owner = step.byContract && payment.named ? `contracts/${payment.named}` : `customers/${customer}`;
      return postAs(desk, `/v1/${owner}/payments/reverse`, { no: payment.no, reason: '登记有误' });
    }
    case 'confirm-debt': {
      const ended = contractOf(desk, 'last');
      if (!ended) return undefined;
      ended.confirmedAfter ??= payments.length;
      return postAs(desk, `/v1/contracts/${ended.id}/confirm-debt`);
    }
    case 'renew': {
      if (contractOf(desk, 'next')) return undefined;
      const body = { fee: step.fee * feeUnit, onPaper: true };
      const { next } = await postAs<{ next: string }>(desk, `/v1/contracts/${current.id}/renewal`, body);
      return note(desk, next, plusMonths(current.from, 12), current.instalments, step.fee);
    }
    case 'send-statement': {
      const path = `/v1/contracts/${(contractOf(desk, step.year) ?? current).id}/statement`;
      const { period } = await call<{ period: { name: string } }>(world, founderOf(vendor), path);
      return postAs(desk, path, { period: period.name });
    }
    case 'train': {
      const training = {
        customer,
        title: `操作培训 ${current.prices.length}`,
        heldOn: today,
        price: step.price,
      };
      current.prices.push(step.price);
      await postAs(desk, '/v1/held-trainings', { ...training, names: ['王芳', '唐敏'] });
      // A colleague records it again.
      return postAs(desk, '/v1/held-trainings', { ...training, names: ['唐敏', '王芳'] });
    }
    case 'visit':
      return serve(desk, current, step.days);
    case 'phone':
      return serve(desk, current, 0);
    case 'price-visit': {
      const [id] = current.visits.keys();
      if (!id) return undefined;
      current.visits.delete(id);
      current.prices.push(step.price);
      return postAs(desk, `/v1/visits/${id}/price`, { price: step.price });
    }
  }
};

/** The accounts belong to the second vendor, which has few other steps. Each step is checked at once. */
export const performAccountStep = async (world: World, step: AccountStep): Promise<undefined> => {
  const { customer } = step;
  const vendor = world.vendors.at(-1);
  if (!vendor) throw new Error('The world has no vendor');
  const known = desks.get(world) ?? new Map<string, Desk>();
  const account = { customer, today: day(0), contracts: [], payments: [] };
  const desk = known.get(customer) ?? { world, vendor, account, file: {} };
  desks.set(world, known.set(customer, desk));
  await act(desk, step);
  // The model's payments are all of one day, so an account that sees midnight is no longer compared.
  const faults = await accountFaults(world, vendor, desk.account);
  if (desk.account.today === day(0)) for (const fault of faults) world.report(fault);
  return undefined;
};
