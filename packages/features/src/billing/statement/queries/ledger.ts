/** Ledgers as they stand now: the stored entries, followed by those that are due. Writes nothing. */
import type { LedgerEntry } from '@perennial/domain/billing/ledger/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { customerPostings } from '../rules/allocation.ts';
import { appended, differences, type Sources } from '../rules/postings.ts';
import type { CustomerScope } from './ledgers.ts';
import { type DetailedSources, sourcesOf } from './sources.ts';

/** `stored`: how many of the entries are posted. */
export type Ledger = {
  scope: CustomerScope;
  entries: LedgerEntry[];
  stored: number;
  sources: DetailedSources[];
};

export const upToDate = (
  known: readonly LedgerEntry[],
  sources: readonly Sources[],
  now: number,
): LedgerEntry[] => {
  // Around midnight, a process whose clock is ahead may have posted tomorrow's instalment.
  const due = known.filter(({ contract, date }) =>
    sources.every((one) => one.contract.id !== contract || date <= one.today),
  );
  const wanted = customerPostings(
    sources.map((one) => ({
      ...one,
      isPosted: (name, day) =>
        known.some(
          ({ contract, about, date }) => contract === one.contract.id && about === name && date === day,
        ),
    })),
  );
  return appended(known, differences(due, wanted), { knownAt: now });
};

/** The caller has checked access to the customer. */
export const ledgerOf = async (
  store: Store,
  asker: Pick<Scope, 'tenant' | 'requestId'>,
  customer: string,
  now: number,
): Promise<Ledger> => {
  const scope = { ...vendorOf(asker), customer };
  // Read in this order, the records are never older than the entries, so no new entry is reversed.
  const known = await store.ledgers.entries(scope);
  const sources = await sourcesOf(store, scope, now);
  return { scope, sources, stored: known.length, entries: upToDate(known, sources, now) };
};

export const allLedgers = async (store: Store, asker: Scope, now: number): Promise<Ledger[]> => {
  const vendor = vendorOf(asker);
  const [stored, all] = await Promise.all([
    store.ledgers.allEntries(vendor.tenant),
    sourcesOf(store, vendor, now),
  ]);
  return [...Map.groupBy(all, ({ contract }) => contract.customer)].map(([customer, sources]) => {
    const known = stored.get(customer) ?? [];
    const entries = upToDate(known, sources, now);
    return { scope: { ...vendor, customer }, sources, stored: known.length, entries };
  });
};
