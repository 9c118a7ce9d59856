/** Turns the records of a contract into postings, and those into new entries. Pure. */

import { entryKinds, netted, shareOf, totalOf } from '@perennial/domain/billing/ledger/rules';
import type { LedgerEntry, Posting } from '@perennial/domain/billing/ledger/schema';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Opening } from '@perennial/domain/contracts/opening/schema';
import type { AccountItem, Payment } from '../records.ts';
import { dueDate, feePostings, type IsPosted, termsOn, type Versions } from './fees.ts';

/** Everything that moves a contract's balance. */
export type Sources = {
  contract: Contract;
  today: string;
  versions: Versions;
  enteredAt: number;
  /** When the vendor, or the owner by a statement, confirmed the balance of this ended contract. */
  confirmedAt?: number | undefined;
  opening: Pick<Opening, 'paid' | 'balance' | 'discount' | 'invoiced' | 'moneyOn'> | undefined;
  /** Those that were recorded under this contract. */
  payments: Payment[];
  isPosted?: IsPosted;
  items: AccountItem[];
  overage: (Omit<Posting, 'contract' | 'currency'> & { currency?: string | undefined })[];
  /** Including those that are carried to or from another contract. */
  credits: Omit<Posting, 'contract'>[];
};

export const currencyOn = (versions: Versions, date: string): string => currencyOf(termsOn(versions, date));

export const paymentPosting = (versions: Versions, payment: Payment): Posting => {
  const { no, contract, paidOn, amount, currency = currencyOn(versions, paidOn) } = payment;
  const link = `/statements/${contract}#payments`;
  return { id: no, kind: 'payment', contract, currency, date: paidOn, amount: -amount, about: no, link };
};

const withTax = (versions: Versions, { dueOn, ...given }: Sources['overage'][number]): Posting[] => {
  const { id, date, amount } = given;
  const terms = termsOn(versions, date);
  const net = {
    ...given,
    contract: terms.id,
    currency: given.currency ?? currencyOf(terms),
    ...(amount > 0 && { dueOn: dueOn ?? dueDate(terms, date) }),
  };
  return [net, { ...net, id: `tax/${id}`, kind: 'tax', amount: shareOf(amount, terms.tax?.milliPct ?? 0) }];
};

const oneOff = ({
  no,
  contract,
  kind,
  date,
  dueOn,
  amount,
  currency,
  reversedOn,
}: AccountItem): Sources['overage'] =>
  kind === 'invoice' || reversedOn
    ? []
    : [
        {
          id: no,
          kind,
          date,
          dueOn,
          currency,
          amount: kind === 'discount' ? -amount : amount,
          about: no,
          link: `/statements/${contract}#items`,
        },
      ];

/** An opening balance stands for everything up to its day, except service credits: the vendor cannot remove those. */
const openingPostings = ({ contract: { id }, versions, opening }: Sources, others: Posting[]): Posting[] => {
  const { paid = 0, balance, discount, moneyOn: date } = opening ?? {};
  if (date === undefined) return [];
  const currency = currencyOn(versions, date);
  const covered = others.filter((one) => one.date <= date && one.currency === currency);
  const amount = balance === undefined ? -paid : balance - totalOf(covered);
  const link = `/contracts/${id}`;
  const posting: Posting = {
    id: 'opening',
    kind: 'opening',
    contract: id,
    currency,
    date,
    amount,
    about: id,
    link,
  };
  return discount && balance === undefined
    ? [posting, { ...posting, id: 'opening-discount', kind: 'discount', amount: -discount }]
    : [posting];
};

/** `shares`: its parts of the customer's payments. */
export const postingsOf = (sources: Sources, shares: readonly Posting[]): Posting[] => {
  const { contract, versions, today, items, overage, credits } = sources;
  const money = [
    ...feePostings(versions, today, { isPosted: sources.isPosted }),
    ...shares,
    ...[...netted(overage, ({ id, date }) => [id, date]), ...items.flatMap(oneOff)].flatMap((one) =>
      withTax(versions, one),
    ),
  ];
  return [
    ...money,
    ...openingPostings(sources, money),
    ...credits.map((one) => ({ ...one, contract: contract.id })),
  ].filter(({ date }) => date <= today);
};

const reversed = ({ seq, knownAt, corrects, origin, ...posting }: LedgerEntry): Posting => ({
  ...posting,
  amount: -posting.amount,
});

/** What must be posted so that the entries add up to `wanted`. A correction has the date of what it corrects. */
export const differences = (posted: readonly LedgerEntry[], wanted: readonly Posting[]): Posting[] =>
  netted([...posted.map(reversed), ...wanted], (one) => [
    one.contract,
    one.currency,
    one.id,
    one.date,
    one.dueOn,
  ]).sort((a, b) => a.date.localeCompare(b.date) || entryKinds.indexOf(a.kind) - entryKinds.indexOf(b.kind));

/** The ledger with `postings` at its end. */
export const appended = (
  ledger: readonly LedgerEntry[],
  postings: readonly Posting[],
  stamp: Pick<LedgerEntry, 'knownAt' | 'origin'>,
): LedgerEntry[] => {
  const first = new Map(ledger.toReversed().map(({ contract, id, seq }) => [`${contract} ${id}`, seq]));
  const added = postings.map((posting, i): LedgerEntry => {
    const corrects = first.get(`${posting.contract} ${posting.id}`);
    return { ...posting, ...stamp, seq: ledger.length + i + 1, ...(corrects && { corrects }) };
  });
  return [...ledger, ...added];
};
