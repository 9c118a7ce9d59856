import { DomainError } from '@perennial/domain/errors';
import type { LedgerEntry } from '@perennial/domain/ledger/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../store.ts';
import { appended, differences, postingsOf } from '../rules/postings.ts';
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

/**
 * A customer's ledger, after posting whatever has fallen due or was recorded since its last entry. Every reader goes
 * through here, so none sees a ledger that lags behind. The caller has checked access to the customer.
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
    // Around midnight, a process whose clock is ahead may have posted tomorrow's instalment.
    const due = known.filter(({ contract, date }) =>
      ledger.sources.every((one) => one.contract.id !== contract || date <= one.today),
    );
    const entries = appended(known, differences(due, ledger.sources.flatMap(postingsOf)), { knownAt: now });
    const added = entries.slice(stored.length);
    if (added.length === 0 || (await store.ledgers.append(scope, added))) return { ...ledger, entries };
  }
  throw new DomainError('store.unavailable', msg('statement.busy'), { retryAfterS: 1 });
};
