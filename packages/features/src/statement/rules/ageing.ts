/** What is owed, by how long it is overdue (账龄). Pure. */
import { netted, totalOf } from '@perennial/domain/ledger/rules';
import type { Posting } from '@perennial/domain/ledger/schema';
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

/** Payments and credits settle what was due first. The parts add up to the balance. */
export const ageingOf = (entries: readonly Posting[], today: string): Record<Age, number> => {
  const lines = netted(entries, ({ id, date, dueOn }) => [id, date, dueOn]);
  // A refund, or a credit that moves to the next contract, takes back a settlement. It is no new debt.
  const isDebt = ({ kind, amount }: Posting): boolean =>
    amount > 0 && kind !== 'payment' && kind !== 'carried';
  const debts = lines
    .filter(isDebt)
    .map(({ date, dueOn = date, amount }) => ({ dueOn, amount }))
    .sort((a, b) => a.dueOn.localeCompare(b.dueOn));
  const ageing = byAge(() => 0);
  const settlements = totalOf(lines.filter((line) => !isDebt(line)));
  ageing[settlements < 0 ? 'inCredit' : 'notDue'] = settlements;
  for (const { dueOn, amount } of debts) {
    const settled = Math.min(amount, -ageing.inCredit);
    const overdueDays = daysIn({ from: dueOn, to: today }) - 1;
    ageing[limits.find(([, days]) => overdueDays <= days)?.[0] ?? 'older'] += amount - settled;
    ageing.inCredit += settled;
  }
  return ageing;
};
