/**
 * Divides a customer's payments among its contracts, day by day. The result follows from the records alone, so a
 * reversal or a late entry corrects it. Pure.
 */
import { netted, totalOf } from '@perennial/domain/ledger/rules';
import type { Posting } from '@perennial/domain/ledger/schema';
import type { Share } from '../model.ts';
import { type Debt, openDebts } from './ageing.ts';
import { paymentPosting, postingsOf, type Sources } from './postings.ts';
import { transferId } from './transfer.ts';

/** One currency on one day. `placed` are the parts of unallocated payments so far, and `fixed` is everything else. */
type Book = { date: string; fixed: Posting[]; placed: Posting[] };

const partOf = (payment: Posting, { contract, amount }: Share, date = payment.date): Posting => ({
  ...payment,
  id: date === payment.date ? payment.id : transferId(payment.id),
  contract,
  date,
  amount: -amount,
  link: `/statements/${contract}#payments`,
});

const byContract = ({ fixed, placed }: Book): Map<string, Posting[]> =>
  Map.groupBy([...fixed, ...placed], ({ contract }) => contract);

const debtsOf = (book: Book): Debt[] =>
  [...byContract(book).values()]
    .flatMap(openDebts)
    .sort((a, b) => a.dueOn.localeCompare(b.dueOn) || a.contract.localeCompare(b.contract, 'en'));

const negated = ({ contract, amount }: Share): Share => ({ contract, amount: -amount });

/** The contracts whose lines are in the customer's favour, and by how much. */
const inCredit = (lines: readonly Posting[]): Share[] =>
  netted(lines, ({ contract }) => [contract])
    .filter(({ amount }) => amount < 0)
    .map(negated);

/** Fills `rooms` in their order, as far as `total` goes. */
const fill = (total: number, rooms: readonly Share[]): Share[] => {
  let left = total;
  return rooms.flatMap(({ contract, amount: room }) => {
    const amount = Math.min(left, room);
    left -= amount;
    return amount > 0 ? { contract, amount } : [];
  });
};

const receive = (book: Book, payment: Posting): void => {
  const shares = fill(-payment.amount, [...debtsOf(book), { contract: payment.contract, amount: Infinity }]);
  book.placed.push(...shares.map((share) => partOf(payment, share)));
};

/** A refund returns prepaid money first, and then reopens the contract that was settled last. */
const refund = (book: Book, payment: Posting): void => {
  let left = payment.amount;
  const takeFrom = (rooms: Share[]): void => {
    const shares = fill(left, rooms);
    left -= totalOf(shares);
    book.placed.push(...shares.map((share) => partOf(payment, negated(share))));
  };
  takeFrom(inCredit([...book.fixed, ...book.placed]));
  takeFrom([...inCredit(book.placed.toReversed()), { contract: payment.contract, amount: Infinity }]);
};

/** Moves what their contracts do not need of these payments to the debts of others, such as a renewal's first fee. */
const transferPrepaid = (book: Book, payments: readonly Posting[]): void => {
  for (const { contract, amount: credit } of inCredit([...book.fixed, ...book.placed])) {
    const held = book.placed.filter((one) => one.contract === contract);
    let free = Math.min(credit, -totalOf(held), totalOf(debtsOf(book)));
    for (const payment of payments.toReversed()) {
      const amount = Math.min(free, -totalOf(held.filter(({ about }) => about === payment.about)));
      if (amount <= 0) continue;
      free -= amount;
      const shares = [...fill(amount, debtsOf(book)), { contract, amount: -amount }];
      book.placed.push(...shares.map((share) => partOf(payment, share, book.date)));
    }
  }
};

const place = (payments: readonly Posting[], others: readonly Posting[]): Posting[] => {
  const placed: Posting[] = [];
  for (const date of [...new Set([...payments, ...others].map((one) => one.date))].sort()) {
    // An opening position sums up payments that were made before its day.
    const book = {
      date,
      placed,
      fixed: others.filter((one) => one.date <= date || one.id.startsWith('opening')),
    };
    if (placed.length > 0) transferPrepaid(book, payments);
    for (const payment of payments.filter((one) => one.date === date))
      (payment.amount < 0 ? receive : refund)(book, payment);
  }
  return placed;
};

const withShares = (all: readonly Sources[], shares: readonly Posting[]): Posting[] =>
  all.flatMap((one) =>
    postingsOf(
      one,
      shares.filter(({ contract }) => contract === one.contract.id),
    ),
  );

/** Each contract's parts of the payments that were recorded for the customer. */
export const sharesOf = (all: readonly Sources[]): Posting[] => {
  const payments = all
    .flatMap(({ payments: own, versions }) =>
      own.flatMap((one) =>
        one.allocation && !one.reversedOn
          ? { whole: paymentPosting(versions, one), shares: one.allocation }
          : [],
      ),
    )
    .sort(
      ({ whole: a }, { whole: b }) =>
        a.date.localeCompare(b.date) || a.id.length - b.id.length || a.id.localeCompare(b.id),
    );
  if (payments.length === 0) return [];
  const allocated = payments.flatMap(({ whole, shares }) => shares.map((share) => partOf(whole, share)));
  const rests = payments.map(({ whole, shares }) => ({ ...whole, amount: whole.amount + totalOf(shares) }));
  // A single contract gets everything, whatever it owes.
  const others = all.length > 1 ? withShares(all, allocated) : [];
  const placed = [...Map.groupBy(rests, ({ currency }) => currency)].flatMap(([currency, own]) =>
    place(
      own,
      others.filter((one) => one.currency === currency),
    ),
  );
  return netted([...allocated, ...placed], ({ contract, id, date }) => [contract, id, date]);
};

export const customerPostings = (all: readonly Sources[]): Posting[] => withShares(all, sharesOf(all));
