import { DomainError } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { lossOf } from '../queries/loss.ts';
import { withdrawOffers } from './withdraw.ts';

/** Updates the renewal reminders now, instead of at the next sweep. */
const wakeYears = async (store: Store, scope: Scope, customer: string): Promise<void> => {
  for (const { tenant, id } of await store.yearReads.portfolio(vendorOf(scope), { state: 'open', customer }))
    await store.jobs.setDue('contract-year', { tenant, id }, 0);
};

/** The contracts run to their ends, and the account stays as it is. */
export const recordLoss = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  customer: string,
  note: string | undefined,
): Promise<void> => {
  if (await lossOf(store, scope, customer)) return;
  const contracts = (await store.contracts.list({ ...vendorOf(scope), customer })).map(({ id }) => id);
  if (contracts.length === 0) throw new DomainError('record.illegalTransition', msg('renewal.noContract'));
  for (const contract of contracts) await withdrawOffers(store, scope, contract);
  const loss = { id: customer, contracts, note, openedAt: now() };
  const updated = await store.customerLosses.update(scope, customer, (old) => ({
    record: { ...old, ...loss },
    action: 'recorded',
  }));
  if (!updated) await store.customerLosses.create(scope, loss, 'recorded');
  await wakeYears(store, scope, customer);
};

export const undoLoss = async (store: Store, scope: Scope, customer: string): Promise<void> => {
  await store.customerLosses.update(scope, customer, (old) =>
    old.contracts.length > 0 ? { record: { ...old, contracts: [] }, action: 'undone' } : undefined,
  );
  await wakeYears(store, scope, customer);
};
