/**
 * Divides a customer's payments among its contracts, day by day. The result follows from the records alone, so a
 * reversal or a late entry corrects it. Pure.
 */
import { netted, totalOf } from '@perennial/domain/billing/ledger/rules';
import type { Posting } from '@perennial/domain/billing/ledger/schema';
import { dateAt } from '@perennial/domain/time/dates';
import type { Share } from '../model.ts';
import type { Payment } from '../records.ts';
import { type Debt, openDebts } from './ageing.ts';
import { feePostings, upcomingFees } from './fees.ts';
import { paymentPosting, postingsOf, type Sources } from './postings.ts';
import { transferId } from './transfer.ts';

/** One currency on one day. `placed` are the parts of unallocated payments so far, and `fixed` is everything else. */
type Book = { date: string; currency: string; all: readonly Sources[]; fixed: Posting[]; placed: Posting[] };

/** What nobody has allocated of a payment. */
type Rest = Posting & { record: Payment };

const partOf = ({ record, ...payment }: Rest, { contract, amount }: Share, date = payment.date): Posting => ({
  ...payment,
  id: date === payment.date ? payment.id : transferId(payment.id),
  contract,
  date,
  amount: -amount,
  link: `/statements/${contract}#payments`,
});

const linesOf = ({ fixed, placed }: Book, id: string): Posting[] =>
  [...fixed, ...placed].filter(({ contract }) => contract === id);

const feesIn = ({ currency }: Book, fees: readonly Posting[]): Posting[] =>
  fees.filter((one) => one.currency === currency);

/** What a contract that has not started charges by its first day. It can be billed, and paid, ahead. */
const firstBill = (book: Book, { contract, versions }: Sources): Posting[] =>
  book.date < contract.from ? feesIn(book, feePostings(versions, contract.from, { after: book.date })) : [];

const comingFees = (book: Book, { versions }: Sources): Posting[] =>
  feesIn(book, upcomingFees(versions, book.date));

/** What was due first comes first. `ahead` adds charges that have not been made yet. */
const debtsOf = (book: Book, of: readonly Sources[], ahead?: typeof firstBill): Debt[] =>
  of
    .flatMap((one) => openDebts([...linesOf(book, one.contract.id), ...(ahead?.(book, one) ?? [])]))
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

/** Places a payment or a refund step by step. What no step has room for stays with the contract that holds it. */
const placeIn = (book: Book, payment: Rest, steps: (() => Share[])[]): void => {
  let left = Math.abs(payment.amount);
  for (const rooms of [...steps, () => [{ contract: payment.contract, amount: Infinity }]]) {
    if (left === 0) return;
    const shares = fill(left, rooms());
    left -= totalOf(shares);
    book.placed.push(...shares.map((one) => partOf(payment, payment.amount < 0 ? one : negated(one))));
  }
};

/** A renewal that is entered, or a debt that is confirmed, after a payment was recorded does not take it away. */
const receive = (book: Book, payment: Rest): void => {
  const { date, all } = book;
  const { isForContract, openedAt } = payment.record;
  const named = all.filter(({ contract }) => isForContract && contract.id === payment.contract);
  const counted = all.filter(
    ({ contract, confirmedAt = Infinity }) => date <= contract.to || confirmedAt < openedAt,
  );
  const known = counted.filter(({ contract, enteredAt }) => contract.from <= date || enteredAt <= openedAt);
  placeIn(book, payment, [
    () => debtsOf(book, named, firstBill),
    () => debtsOf(book, counted),
    () => debtsOf(book, named, comingFees),
    () => debtsOf(book, known, comingFees),
    () => debtsOf(book, all),
  ]);
};

/** A refund returns prepaid money first, and then reopens its own contract, or the one that was settled last. */
const refund = (book: Book, payment: Rest): void => {
  const credits = (): Share[] => inCredit([...book.fixed, ...book.placed]);
  placeIn(
    book,
    payment,
    payment.record.isForContract
      ? [() => credits().filter(({ contract }) => contract === payment.contract)]
      : [credits, () => inCredit(book.placed.toReversed())],
  );
};

const confirmedOn = ({ contract, confirmedAt }: Sources): string[] =>
  confirmedAt === undefined ? [] : [dateAt(contract.timeZone, confirmedAt)];

/** Moves what their contracts do not need of these payments to the debts of others, such as a renewal's first fee. */
const transferPrepaid = (book: Book, payments: readonly Rest[]): void => {
  const { date, all } = book;
  const counted = all.filter((one) => date <= one.contract.to || confirmedOn(one).some((on) => on <= date));
  for (const one of all) {
    const { id: contract } = one.contract;
    const held = book.placed.filter((part) => part.contract === contract);
    const unused = Math.min(-totalOf(linesOf(book, contract)), -totalOf(held));
    if (unused <= 0) continue;
    let free = Math.min(unused - totalOf(firstBill(book, one)), totalOf(debtsOf(book, counted)));
    for (const payment of payments.toReversed()) {
      const amount = Math.min(free, -totalOf(held.filter(({ about }) => about === payment.about)));
      if (amount <= 0) continue;
      free -= amount;
      const shares = [...fill(amount, debtsOf(book, counted)), { contract, amount: -amount }];
      book.placed.push(...shares.map((share) => partOf(payment, share, date)));
    }
  }
};

const place = (
  all: readonly Sources[],
  currency: string,
  payments: readonly Rest[],
  others: readonly Posting[],
): Posting[] => {
  const placed: Posting[] = [];
  const dates = [...[...payments, ...others].map(({ date }) => date), ...all.flatMap(confirmedOn)];
  for (const date of [...new Set(dates)].sort()) {
    // An opening position sums up payments that were made before its day.
    const fixed = others.filter((one) => one.date <= date || one.id.startsWith('opening'));
    const book = { date, currency, all, placed, fixed };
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

/** An opening balance already includes its contract's payments up to its day, so they settle nothing else. */
const allocationOf = ({ opening }: Sources, payment: Payment): Share[] =>
  payment.isForContract && opening?.balance !== undefined && payment.paidOn <= (opening.moneyOn ?? '')
    ? [{ contract: payment.contract, amount: payment.amount }]
    : payment.allocation;

/** Each contract's parts of the customer's payments. */
export const sharesOf = (all: readonly Sources[]): Posting[] => {
  const payments = all
    .flatMap((one) =>
      one.payments
        .filter(({ reversedOn }) => !reversedOn)
        .map((record) => ({
          whole: { ...paymentPosting(one.versions, record), record },
          shares: allocationOf(one, record),
        })),
    )
    .sort(
      ({ whole: a }, { whole: b }) =>
        a.date.localeCompare(b.date) || a.id.length - b.id.length || a.id.localeCompare(b.id),
    );
  const allocated = payments.flatMap(({ whole, shares }) => shares.map((share) => partOf(whole, share)));
  const rests = payments
    .map(({ whole, shares }) => ({ ...whole, amount: whole.amount + totalOf(shares) }))
    .filter(({ amount }) => amount !== 0);
  // A single contract gets everything, whatever it owes.
  const rivals = all.length > 1 && rests.length > 0 ? all : [];
  const others = withShares(rivals, allocated);
  const placed = [...Map.groupBy(rests, ({ currency }) => currency)].flatMap(([currency, own]) =>
    place(
      rivals,
      currency,
      own,
      others.filter((one) => one.currency === currency),
    ),
  );
  return netted([...allocated, ...placed], ({ contract, id, date }) => [contract, id, date]);
};

export const customerPostings = (all: readonly Sources[]): Posting[] => withShares(all, sharesOf(all));
