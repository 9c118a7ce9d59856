/** A customer's account, day by day and without any product code. Amounts are in fen. */

/** A fee that is a multiple of this costs whole fen on each day of any month. */
export const feeUnit = 12 * 377_580;

export const includedDays = 2;
export const dayRate = 200_000;

export const monthsOf = { year: 12, quarter: 3, month: 1 };

export type Contract = {
  id: string;
  from: string;
  instalments: keyof typeof monthsOf;
  /** The first fee and each amendment of it, in the order of their entry. */
  fees: { on: string; fee: number }[];
  /** Prices, and the days of each visit that has none. */
  prices: number[];
  visits: Map<string, number>;
  /** The number of payments that had been recorded when it was entered, and when its debt was confirmed. */
  enteredAfter: number;
  confirmedAfter?: number;
};

export type Payment = { no: string; amount: number; named: string | undefined; isReversed?: boolean };

/** The contracts follow each other, oldest first. All payments are of today. */
export type Account = { customer: string; today: string; contracts: Contract[]; payments: Payment[] };

const dayMs = 86_400_000;

export const plusDays = (date: string, days: number): string =>
  new Date(Date.parse(date) + days * dayMs).toISOString().slice(0, 10);

/** Terms start on the 28th at the latest. */
export const plusMonths = (date: string, months: number): string => {
  const moved = new Date(date);
  moved.setUTCMonth(moved.getUTCMonth() + months);
  return moved.toISOString().slice(0, 10);
};

export const lastDayOf = ({ from }: Pick<Contract, 'from'>): string => plusDays(plusMonths(from, 12), -1);

export const sum = (amounts: readonly number[]): number => amounts.reduce((total, one) => total + one, 0);

/** By the amendments that have begun on `known`. Of two from one day, the one entered last holds. */
export const feeOn = ({ fees }: Contract, day: string, known = day): number =>
  fees
    .filter(({ on }) => on <= day && on <= known)
    .toSorted((a, b) => a.on.localeCompare(b.on))
    .at(-1)?.fee ?? 0;

/** The instalments that have begun by `date`, at the fees that are known then. */
export const feesBy = (contract: Contract, date: string): number => {
  let total = 0;
  for (let month = 0; month < 12; month += 1) {
    if (plusMonths(contract.from, month - (month % monthsOf[contract.instalments])) > date) break;
    const [first, next] = [plusMonths(contract.from, month), plusMonths(contract.from, month + 1)];
    const days = (Date.parse(next) - Date.parse(first)) / dayMs;
    for (let day = first; day < next; day = plusDays(day, 1)) total += feeOn(contract, day, date) / 12 / days;
  }
  return total;
};

export const yearCost = (contract: Contract): number => feesBy(contract, lastDayOf(contract));

export const overageOf = ({ visits }: Contract): number =>
  Math.max(0, sum([...visits.values()]) - includedDays) * dayRate;

export const chargedBy = (contract: Contract, date: string): number =>
  feesBy(contract, date) + sum(contract.prices) + overageOf(contract);

/** What each contract has of the payments. */
export const paidOf = ({ today, contracts, payments }: Account): Map<Contract, number> => {
  const paid = new Map(contracts.map((one) => [one, 0]));
  for (const [i, { amount, named: id, isReversed }] of payments.entries()) {
    let left = isReversed ? 0 : amount;
    const settle = (of: Contract[], owedBy: (one: Contract) => number): void => {
      for (const one of of) {
        const part = Math.min(left, Math.max(0, owedBy(one) - (paid.get(one) ?? 0)));
        paid.set(one, (paid.get(one) ?? 0) + part);
        left -= part;
      }
    };
    const named = contracts.filter((one) => one.id === id);
    const counted = contracts.filter(
      (one) => today <= lastDayOf(one) || (one.confirmedAfter ?? Infinity) <= i,
    );
    const wholeYear = (one: Contract): number => chargedBy(one, lastDayOf(one));
    settle(named, (one) => chargedBy(one, one.from > today ? one.from : today));
    settle(counted, (one) => chargedBy(one, today));
    settle(named, wholeYear);
    settle(
      counted.filter(({ enteredAfter }) => enteredAfter <= i),
      wholeYear,
    );
    settle(contracts, (one) => chargedBy(one, today));
    const running = contracts.filter((one) => one.from <= today && today <= lastDayOf(one));
    settle([...named, ...running], () => Infinity);
  }
  return paid;
};
