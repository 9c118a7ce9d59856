import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { type Ledger, ledgerOf } from '../queries/ledger.ts';

const maxAttempts = 20;

/** Stores whatever has fallen due or was recorded since the ledger's last entry. The caller has checked access to the customer. */
export const postLedger = async (
  store: Store,
  asker: Pick<Scope, 'tenant' | 'requestId'>,
  customer: string,
  now: number,
): Promise<Ledger> => {
  for (let attempt = 0; attempt < maxAttempts; attempt += 1) {
    const ledger = await ledgerOf(store, asker, customer, now);
    const added = ledger.entries.slice(ledger.stored);
    if (added.length === 0 || (await store.ledgers.append(ledger.scope, added))) return ledger;
  }
  throw new DomainError('store.unavailable', msg('statement.busy'), { retryAfterS: 1 });
};
