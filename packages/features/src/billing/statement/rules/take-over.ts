/** The first entries of a contract from a release without a ledger. Pure. */

import type { LedgerEntry, Posting } from '@perennial/domain/billing/ledger/schema';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Statement } from '../model.ts';
import type { SubmittedStatement } from '../records.ts';
import type { Versions } from './fees.ts';
import { appended, differences, paymentPosting, postingsOf, type Sources } from './postings.ts';

const asSubmitted = ({ contract, text, ledger = [] }: SubmittedStatement): Posting[] => {
  const { currency }: Statement = JSON.parse(text);
  return ledger.map(({ state, reference, ...line }) => ({
    ...line,
    contract,
    currency,
    id: line.id.replace(/\/reversal$/, ''),
    ...((line.kind === 'fee' || line.kind === 'overage') && line.amount > 0 && { dueOn: line.date }),
  }));
};

/** In that release, a payment belonged to one contract. */
const ownPayments = ({ versions, payments }: Sources): Posting[] =>
  payments.filter(({ reversedOn }) => !reversedOn).map((one) => paymentPosting(versions, one));

/** That release applied the newest instalments and currency to the whole term, and dated a reversal on its own day. */
const asLastShown = (sources: Sources): Posting[] => {
  const { contract, versions, payments } = sources;
  const [first, ...rest] = versions;
  const { instalments } = (rest.at(-1) ?? first).contract;
  const restated = (one: Versions[0]): Versions[0] => ({
    ...one,
    contract: { ...one.contract, instalments },
  });
  const reversals = payments.flatMap((one) => {
    const paid = paymentPosting(versions, one);
    return one.reversedOn ? [paid, { ...paid, date: one.reversedOn, amount: -paid.amount }] : [];
  });
  return [
    ...postingsOf({ ...sources, versions: [restated(first), ...rest.map(restated)] }, ownPayments(sources)),
    ...reversals,
  ].map((one) => ({ ...one, currency: currencyOf(contract) }));
};

/** Replays what each statement held when it was submitted, then what was last shown, and then corrects that. */
export const takeOver = (
  ledger: readonly LedgerEntry[],
  given: Sources,
  submitted: readonly SubmittedStatement[],
  now: number,
): LedgerEntry[] => {
  const sources = { ...given, isPosted: () => true };
  let entries = [...ledger];
  const reach = (wanted: Posting[], to: string, stamp: Pick<LedgerEntry, 'knownAt' | 'origin'>): void => {
    const posted = entries.filter(({ contract, date }) => contract === sources.contract.id && date <= to);
    entries = appended(entries, differences(posted, wanted), stamp);
  };
  for (const one of submitted.filter(({ ledger: lines }) => lines))
    reach(asSubmitted(one), one.to, { knownAt: one.openedAt, origin: 'earlier-release' });
  reach(asLastShown(sources), sources.today, { knownAt: now, origin: 'earlier-release' });
  reach(postingsOf(sources, ownPayments(sources)), sources.today, { knownAt: now, origin: 'upgrade' });
  return entries;
};
