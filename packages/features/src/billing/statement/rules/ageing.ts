/** What is owed, by how long it is overdue (账龄). Pure. */
import { netted, totalOf } from '@perennial/domain/billing/ledger/rules';
import type { Posting } from '@perennial/domain/billing/ledger/schema';
import { daysIn } from '@perennial/domain/time/dates';

export const ages = ['notDue', 'upTo30', 'upTo90', 'upTo180', 'upTo365', 'older', 'inCredit'] as const;
export type Age = (typeof ages)[number];

const limits: [Age, days: number][] = [
  ['notDue', 0],
  ['upTo30', 30],
  ['upTo90', 90],
  ['upTo180', 180],
  ['upTo365', 365],
];

export const byAge = <T>(of: (age: Age) => T): Record<Age, T> =>
  Object.fromEntries(ages.map((age) => [age, of(age)])) as Record<Age, T>;

export type Debt = { contract: string; dueOn: string; amount: number };

/** A refund, or a credit that moves to the next contract, takes back a settlement. It is no new debt. */
const isDebt = ({ kind, amount }: Posting): boolean => amount > 0 && kind !== 'payment' && kind !== 'carried';

/** What is unpaid of one contract's entries in one currency. Payments and credits settle what was due first. */
export const openDebts = (entries: readonly Posting[]): Debt[] => {
  const lines = netted(entries, ({ id, date, dueOn }) => [id, date, dueOn]);
  let paid = Math.max(0, -totalOf(lines.filter((line) => !isDebt(line))));
  return lines
    .filter(isDebt)
    .map(({ contract, date, dueOn = date, amount }) => ({ contract, dueOn, amount }))
    .sort((a, b) => a.dueOn.localeCompare(b.dueOn))
    .flatMap((debt) => {
      const settled = Math.min(debt.amount, paid);
      paid -= settled;
      return settled === debt.amount ? [] : { ...debt, amount: debt.amount - settled };
    });
};

/** The parts add up to the balance. */
export const ageingOf = (entries: readonly Posting[], today: string): Record<Age, number> => {
  const debts = openDebts(entries);
  const ageing = byAge(() => 0);
  const rest = totalOf(entries) - totalOf(debts);
  ageing[rest < 0 ? 'inCredit' : 'notDue'] = rest;
  for (const { dueOn, amount } of debts) {
    const overdueDays = daysIn({ from: dueOn, to: today }) - 1;
    ageing[limits.find(([, days]) => overdueDays <= days)?.[0] ?? 'older'] += amount;
  }
  return ageing;
};
