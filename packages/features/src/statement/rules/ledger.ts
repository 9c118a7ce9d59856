/** The entries of a contract's account, and the statement of a period. Pure. */
import { periodsIn } from '@perennial/domain/contract/periods';
import type { Contract } from '@perennial/domain/contract/rules';
import type { Credit } from '@perennial/domain/credit/rules';
import { type FeeStep, feeOver } from '@perennial/domain/fee/earned';
import { earlier, includes, later } from '@perennial/domain/time/dates';
import { lineKinds, type Statement, type StatementLine } from '../model.ts';
import type { Payment } from '../records.ts';

export const totalOf = (lines: readonly { amount: number }[]): number =>
  lines.reduce((sum, { amount }) => sum + amount, 0);

export const goesToNextFee = ({ state, history }: Credit): boolean =>
  state === 'applied' && history.at(-1)?.settlement === 'next-fee';

/** An agreed credit that no invoice has offset goes on to the next fee. */
export const isCarried = (credit: Credit): boolean => credit.state === 'agreed' || goesToNextFee(credit);

/**
 * An instalment is due on the first day of its period, by the version then in force. A later amendment of the fee or the
 * term adds the difference on its own day. `steps` has one entry for each of `versions`.
 */
export const feeLines = (
  versions: readonly Contract[],
  steps: readonly FeeStep[],
  today: string,
): StatementLine[] => {
  const latest = versions.at(-1);
  if (!latest) return [];
  const longest = { ...latest, to: versions.map(({ to }) => to).reduce(later) };
  return periodsIn(longest, latest.instalments ?? 'year', { from: latest.from, to: today }).flatMap(
    (period) => {
      const byDate = new Map<string, number>();
      let due = 0;
      for (const [i, { to }] of versions.entries()) {
        const total = feeOver({ ...latest, to }, steps.slice(0, i + 1), period);
        const date = later(period.from, earlier(steps[i]?.from ?? period.from, to));
        byDate.set(date, (byDate.get(date) ?? 0) + total - due);
        due = total;
      }
      return [...byDate].map(
        ([date, amount]): StatementLine => ({
          id: `fee/${period.name}/${date}`,
          kind: 'fee',
          date,
          amount,
          about: period.name,
          link: `/contracts/${latest.id}`,
        }),
      );
    },
  );
};

export const paymentLines = ({
  no,
  contract,
  paidOn,
  reversedOn,
  amount,
  reference,
}: Payment): StatementLine[] => {
  const line = { kind: 'payment', about: no, reference, link: `/statements/${contract}#payments` } as const;
  const paid = { ...line, id: no, date: paidOn, amount: -amount };
  return reversedOn === undefined
    ? [paid]
    : [paid, { ...line, id: `${no}/reversal`, date: reversedOn, amount }];
};

/** What has changed in the entries since they were confirmed. */
const adjustments = (
  confirmed: readonly StatementLine[],
  current: readonly StatementLine[],
  date: string,
): StatementLine[] => {
  const changes = [...current, ...confirmed.map((line) => ({ ...line, amount: -line.amount }))];
  return [...Map.groupBy(changes, ({ id }) => id).values()].flatMap(
    ([first, ...rest]): StatementLine | [] => {
      const amount = (first?.amount ?? 0) + totalOf(rest);
      return first && amount !== 0
        ? {
            id: `adjustment/${first.id}`,
            kind: 'adjustment',
            date,
            amount,
            about: first.about,
            link: first.link,
          }
        : [];
    },
  );
};

/** `confirmed`: the ledger of the confirmed statement that ends on the day before. Its closing balance opens this one. */
export const balancesOf = (
  ledger: readonly StatementLine[],
  period: Statement['period'],
  confirmed?: readonly StatementLine[],
): Pick<Statement, 'opening' | 'lines' | 'totals' | 'closing'> => {
  const before = ledger.filter(({ date }) => date < period.from);
  const opening = totalOf(confirmed ?? before);
  const lines = [
    ...adjustments(confirmed ?? before, before, period.from),
    ...ledger.filter(({ date }) => includes(period, date)),
  ];
  const totals = Object.fromEntries(
    lineKinds.map((kind) => [kind, totalOf(lines.filter((line) => line.kind === kind))]),
  ) as Statement['totals'];
  return { opening, lines, totals, closing: opening + totalOf(lines) };
};
