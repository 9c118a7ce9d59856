/** The statements, the customer's balances, the receivables, the owner's mail and the annual report equal the model. */
import { call } from '../world/client.ts';
import type { Mail } from '../world/mailbox.ts';
import { type Fault, founderOf, type Vendor, type World } from '../world/model.ts';
import {
  type Account,
  type Contract,
  chargedBy,
  feeOn,
  feesBy,
  lastDayOf,
  overageOf,
  paidOf,
  sum,
  yearCost,
} from './model.ts';

type Statement = { closing: number; totals: { fee: number; overage: number } };
type Balance = { balance: number; unconfirmed: number; prepaid: number };
type Shown = { balances: Balance[]; contracts: { contract: string; balance: number; upcoming: number }[] };
type Review = { value: { costs: { kind: string; amount?: number }[] } };

export const ownerOf = ({ customer }: Account): string => `owner@${customer}.example`;

const differs = (what: string, where: string, shown: unknown, model: unknown): Fault[] => {
  const [got, wanted] = [JSON.stringify(shown), JSON.stringify(model)];
  return got === wanted
    ? []
    : [
        {
          rule: 'figures',
          what: `${what} differs from the model`,
          detail: `${where}: ${got}, not ${wanted}`,
        },
      ];
};

/** The owner is told what the year costs after an amendment. */
export const amendmentFaults = async (
  { mailbox }: World,
  account: Account,
  earlier: ReadonlySet<Mail>,
  cost: number,
): Promise<Fault[]> => {
  const text = `¥${(cost / 100).toLocaleString('en', { minimumFractionDigits: 2 })}`;
  const isAbout = (one: Mail): boolean => !earlier.has(one) && one.text.includes('应付服务费由');
  const mail = await mailbox.find(
    ownerOf(account),
    (one) => isAbout(one) && one.text.includes(`变为 ${text}`),
    20_000,
  );
  const told = mail ? text : (await mailbox.find(ownerOf(account), isAbout, 0))?.text;
  return differs('the year’s cost in the mail of an amendment', account.customer, told, text);
};

export const accountFaults = async (world: World, vendor: Vendor, account: Account): Promise<Fault[]> => {
  const { customer, today, contracts } = account;
  const get = <Result>(path: string): Promise<Result> => call<Result>(world, founderOf(vendor), path);
  const paid = paidOf(account);
  const balanceOf = (one: Contract): number => chargedBy(one, today) - (paid.get(one) ?? 0);
  const shown = await get<Shown>(`/v1/customers/${customer}/account`);
  const faults: Fault[] = [];
  for (const one of contracts) {
    const { id, from } = one;
    const { balance, upcoming } = shown.contracts.find(({ contract }) => contract === id) ?? {};
    const comingFees = yearCost(one) - feesBy(one, today);
    faults.push(...differs('a contract’s balance', id, [balance, upcoming], [balanceOf(one), comingFees]));
    // Payments go on after the term has ended.
    const hasEnded = lastDayOf(one) < today;
    const period = hasEnded ? `?period=${today}..${today}` : '';
    const { closing, totals } = await get<Statement>(`/v1/contracts/${id}/statement${period}`);
    const through = [from, today].sort()[1] ?? today;
    faults.push(
      ...differs(
        'a statement’s charges',
        id,
        [totals.fee, totals.overage],
        hasEnded ? [0, 0] : [feesBy(one, through), overageOf(one)],
      ),
    );
    // By the first day of a bill, prepaid money may move between the contracts.
    const isStill =
      from <= today ||
      (contracts.every((other) => other === one || balanceOf(other) >= 0) &&
        chargedBy(one, from) >= (paid.get(one) ?? 0));
    if (isStill)
      faults.push(
        ...differs('a statement’s balance', id, closing, chargedBy(one, through) - (paid.get(one) ?? 0)),
      );
    if (from > today || hasEnded) continue;
    const { annualFee } = await get<{ annualFee: { amount: number } }>(`/v1/contracts/${id}?today=true`);
    const { value } = await get<Review>(`/exports/annual-review.json?no=${id}.${from.slice(0, 4)}`);
    const reported = value.costs.find(({ kind }) => kind === 'fee')?.amount;
    faults.push(
      ...differs('today’s fee', id, annualFee.amount, feeOn(one, today)),
      ...differs('the year’s cost in the annual report', id, reported, yearCost(one)),
    );
  }
  const isUnconfirmed = (one: Contract): boolean =>
    lastDayOf(one) < today && one.confirmedAfter === undefined && balanceOf(one) > 0;
  const model = [
    sum(contracts.filter((one) => !isUnconfirmed(one)).map(balanceOf)),
    sum(contracts.filter(isUnconfirmed).map(balanceOf)),
    sum(contracts.map((one) => Math.max(0, -balanceOf(one)))),
  ];
  const figuresOf = ({ balance = 0, unconfirmed = 0, prepaid = 0 }: Partial<Balance> = {}) => [
    balance,
    unconfirmed,
    prepaid,
  ];
  const { items } = await get<{ items: (Balance & { customer: string })[] }>('/v1/receivables');
  return [
    ...faults,
    ...differs('a customer’s balance', customer, figuresOf(shown.balances[0]), model),
    ...differs(
      'a line of the receivables',
      customer,
      figuresOf(items.find((one) => one.customer === customer)),
      model,
    ),
  ];
};
