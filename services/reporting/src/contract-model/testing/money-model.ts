/** A customer's account, worked out day by day from the manual. It shares no code with the product. */
import { shift, sum } from './model.ts';

/** Every so many months on the day of the start, or on the last day of a shorter month. */
const billingDays = ({ from, months }) => {
  const [year, month, day] = from.split('-').map(Number);
  return Array.from({ length: 12 / months }, (_, i) =>
    new Date(Math.min(Date.UTC(year, month - 1 + i * months, day), Date.UTC(year, month + i * months, 0)))
      .toISOString()
      .slice(0, 10),
  );
};

/** Entered terms include one training and credit a late response. Terms that nobody entered do neither. */
const costOf = (account, { kind, price }) => {
  if (price !== undefined || !account.isEntered) return price ?? 0;
  if (kind === 'late') return -account.credit;
  account.trainings += 1;
  return account.trainings > 1 ? account.rate : 0;
};

/** Terms follow each other, so an earlier contract's debts are the older ones. Returns what is left. */
const settle = (accounts, money) =>
  accounts.reduce((left, account) => {
    const part = Math.max(0, Math.min(left, account.owed));
    account.owed -= part;
    account.unallocated += part;
    return left - part;
  }, money);

const pay = (accounts, holder, amount) => {
  const rest = settle(accounts, amount);
  holder.owed -= rest;
  holder.unallocated += rest;
};

const movePrepaid = (accounts) => {
  for (const account of accounts) {
    const spare = Math.max(0, Math.min(-account.owed, account.unallocated));
    account.owed += spare;
    account.unallocated -= spare;
    pay(accounts, account, spare);
  }
};

/** Each contract's balance at the end of `through`. A day has at most one event. */
export const balancesOn = ({ contracts, events }, through) => {
  const accounts = contracts.map((one) => ({
    ...one,
    days: billingDays(one),
    owed: 0,
    unallocated: 0,
    trainings: 0,
  }));
  for (let on = contracts[0].from; on <= through; on = shift(on, 1)) {
    const current = accounts.findLast(({ from }) => from <= on);
    const {
      kind,
      amount = 0,
      allocation = [],
      ...event
    } = events.find((one) => one.on === on && !one.isReversed) ?? {};
    if (current.days.includes(on)) current.owed += (current.fee * current.months) / 12;
    if (kind && kind !== 'payment') current.owed += costOf(current, { kind, ...event });
    for (const share of allocation) accounts.find(({ id }) => id === share.contract).owed -= share.amount;
    movePrepaid(accounts);
    pay(accounts, current, amount - sum(allocation.map((share) => share.amount)));
  }
  return accounts.map(({ owed }) => owed);
};
