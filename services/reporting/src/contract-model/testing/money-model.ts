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

const instalmentOf = ({ fee, months }) => (fee * months) / 12;

/** Pays each account's debt, and what `ahead` adds to it. Returns what is left. */
const settle = (accounts, money, ahead = (_account) => 0) =>
  accounts.reduce((left, account) => {
    const part = Math.max(0, Math.min(left, account.owed + ahead(account)));
    account.owed -= part;
    account.unallocated += part;
    return left - part;
  }, money);

/** Nobody confirms the debt of an ended contract here, so it comes after the instalments that lie ahead. */
const pay = (accounts, holder, amount, on) => {
  const open = accounts.filter(({ to }) => on <= to);
  const coming = (account) => account.days.filter((day) => day > on).length * instalmentOf(account);
  const rest = settle(accounts, settle(open, settle(open, amount), coming));
  settle([holder], rest, () => Infinity);
};

/** A contract that has not begun keeps its first instalment. */
const movePrepaid = (accounts, on) => {
  const open = accounts.filter(({ to }) => on <= to);
  for (const account of accounts) {
    const kept = on < account.from ? instalmentOf(account) : 0;
    const spare = Math.max(0, Math.min(-account.owed, account.unallocated) - kept);
    const moved = spare - settle(open, spare);
    account.owed += moved;
    account.unallocated -= moved;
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
    if (current.days.includes(on)) current.owed += instalmentOf(current);
    if (kind && kind !== 'payment') current.owed += costOf(current, { kind, ...event });
    for (const share of allocation) accounts.find(({ id }) => id === share.contract).owed -= share.amount;
    movePrepaid(accounts, on);
    pay(accounts, current, amount - sum(allocation.map((share) => share.amount)), on);
  }
  return accounts.map(({ owed }) => owed);
};
