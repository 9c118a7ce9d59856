import { DomainError } from '@perennial/domain/errors';
import type { LedgerEntry } from '@perennial/domain/ledger/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../store.ts';
import { customerPostings } from '../rules/allocation.ts';
import { appended, differences, type Sources } from '../rules/postings.ts';
import { takeOver } from '../rules/take-over.ts';
import type { CustomerScope } from './ledgers.ts';
import { type DetailedSources, sourcesOf } from './sources.ts';

export type Ledger = { scope: CustomerScope; entries: LedgerEntry[]; sources: DetailedSources[] };

const maxAttempts = 20;

const takenOver = async (store: Store, { scope, sources }: Ledger, now: number): Promise<LedgerEntry[]> => {
  const older = await store.ledgers.olderContracts(scope);
  let entries: LedgerEntry[] = [];
  for (const one of sources.filter(({ contract }) => older.includes(contract.id))) {
    const { items } = await store.statements.list(scope, { contract: one.contract.id });
    entries = takeOver(entries, one, items, now);
  }
  return entries;
};

/** The entries, followed by those that are due to be posted. */
const upToDate = (known: readonly LedgerEntry[], sources: readonly Sources[], now: number): LedgerEntry[] => {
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

/**
 * A customer's ledger, after posting whatever has fallen due or was recorded since its last entry.
 * The caller has checked access to the customer.
 */
export const postedLedger = async (
  store: Store,
  asker: Pick<Scope, 'tenant' | 'requestId'>,
  customer: string,
  now: number,
): Promise<Ledger> => {
  const scope = { ...vendorOf(asker), customer };
  for (let attempt = 0; attempt < maxAttempts; attempt += 1) {
    // Read in this order, the records are never older than the entries, so no new entry is reversed.
    const stored = await store.ledgers.entries(scope);
    const ledger = { scope, entries: stored, sources: await sourcesOf(store, scope, now) };
    const known = stored.length > 0 ? stored : await takenOver(store, ledger, now);
    const entries = upToDate(known, ledger.sources, now);
    const added = entries.slice(stored.length);
    if (added.length === 0 || (await store.ledgers.append(scope, added))) return { ...ledger, entries };
  }
  throw new DomainError('store.unavailable', msg('statement.busy'), { retryAfterS: 1 });
};

/** Every customer's ledger as `postedLedger` would return it, without a transaction for each. */
export const allLedgers = async (store: Store, asker: Scope, now: number): Promise<Ledger[]> => {
  const vendor = vendorOf(asker);
  const [stored, older, all] = await Promise.all([
    store.ledgers.allEntries(vendor.tenant),
    store.ledgers.olderContracts(vendor),
    sourcesOf(store, vendor, now),
  ]);
  const ledgers: Ledger[] = [];
  for (const [customer, sources] of Map.groupBy(all, ({ contract }) => contract.customer)) {
    const known = stored.get(customer) ?? [];
    const needsTakeOver = known.length === 0 && sources.some(({ contract }) => older.includes(contract.id));
    ledgers.push(
      needsTakeOver
        ? await postedLedger(store, asker, customer, now)
        : { scope: { ...vendor, customer }, sources, entries: upToDate(known, sources, now) },
    );
  }
  return ledgers;
};
