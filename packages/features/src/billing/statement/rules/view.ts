/** A statement as a view of the ledger. Pure. */
import { entryKinds, netted, totalOf } from '@perennial/domain/billing/ledger/rules';
import type { LedgerEntry } from '@perennial/domain/billing/ledger/schema';
import { addDays, includes, later } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import type { Statement, StatementLine } from '../model.ts';
import type { SubmittedStatement } from '../records.ts';

export type Confirmed = Pick<SubmittedStatement, 'to' | 'lastEntry' | 'openedAt'>;

const order = ['adjustment', ...entryKinds];

const misses = ({ to, lastEntry, openedAt }: Confirmed, { date, seq, knownAt }: LedgerEntry): boolean =>
  date <= to && (lastEntry === undefined ? knownAt > openedAt : seq > lastEntry);

/** An entry that came too late for a confirmed statement is an adjustment on the first day after it. */
const lineOf = (entry: LedgerEntry, confirmed: readonly Confirmed[]): StatementLine => {
  const { contract, currency, seq, knownAt, corrects, origin, ...line } = entry;
  const closed = confirmed.filter((one) => misses(one, entry)).map(({ to }) => to);
  if (closed.length === 0) return line;
  const { id, kind, date, dueOn, ...rest } = line;
  return {
    ...rest,
    id: `adjustment/${id}`,
    kind: 'adjustment',
    date: addDays(closed.reduce(later), 1),
    adjusts: { kind, date },
  };
};

/** `entries` are those of one contract and currency. An entry and its corrections make one line. */
export const balancesOf = (
  entries: readonly LedgerEntry[],
  days: DateRange,
  confirmed: readonly Confirmed[],
): Pick<Statement, 'opening' | 'lines' | 'totals' | 'closing'> => {
  const all = entries.map((entry) => lineOf(entry, confirmed));
  const opening = totalOf(all.filter(({ date }) => date < days.from));
  const lines = netted(
    all.filter(({ date }) => includes(days, date)),
    ({ id, date, dueOn }) => [id, date, dueOn],
  ).sort(
    (a, b) =>
      a.date.localeCompare(b.date) ||
      order.indexOf(a.kind) - order.indexOf(b.kind) ||
      a.id.localeCompare(b.id, 'en'),
  );
  const totals: Statement['totals'] = {
    fee: 0,
    overage: 0,
    credit: 0,
    carried: 0,
    payment: 0,
    adjustment: 0,
  };
  for (const { kind, amount } of lines) totals[kind] = (totals[kind] ?? 0) + amount;
  return { opening, lines, totals, closing: opening + totalOf(lines) };
};

/** The payments that a balance on `through` does not include, if they exceed the refunds and reversals. */
export const paidAfter = (
  entries: readonly LedgerEntry[],
  through: string,
  frozen: readonly Confirmed[],
): number | undefined => {
  const paid = -totalOf(
    entries.filter((entry) => entry.kind === 'payment' && lineOf(entry, frozen).date > through),
  );
  return paid > 0 ? paid : undefined;
};

const claimsOf = ({ opening, closing, invoiced, unknownBefore, lines }: Statement): string =>
  JSON.stringify([
    [opening, closing, invoiced, unknownBefore],
    lines.map(({ date, kind, amount, reference, state }) => [
      date,
      kind,
      amount,
      kind === 'adjustment' || reference,
      state === 'disputed',
    ]),
  ]);

/** What a bill that was sent ahead asks for. Paying it does not change that. */
export const billedIn = ({ lines }: Statement, through: string): number =>
  totalOf(lines.filter(({ id, date }) => /^(fee|tax)\/\d/.test(id) && date <= through));

/** Whether a submitted statement states an amount, date, reference or dispute that no longer holds. */
export const isOutdated = (submitted: Statement, current: Statement): boolean =>
  claimsOf(submitted) !== claimsOf(current);
