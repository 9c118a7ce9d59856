import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import type { CustomerLoss } from '../records.ts';

/** A customer who has signed another contract since is no longer lost. */
const isCurrent = ({ id, contracts }: CustomerLoss, all: readonly Contract[]): boolean =>
  contracts.length > 0 && all.every((one) => one.customer !== id || contracts.includes(one.id));

export const lossOf = async (
  store: Store,
  asker: Scope,
  customer: string,
): Promise<CustomerLoss | undefined> => {
  const scope = vendorOf(asker);
  const loss = await store.customerLosses.get(scope, customer);
  return loss && isCurrent(loss, await store.contracts.list({ ...scope, customer })) ? loss : undefined;
};

export const lostCustomers = async (
  store: Store,
  scope: Scope,
  contracts: readonly Contract[],
): Promise<Set<string>> => {
  const { items } = await store.customerLosses.list(vendorOf(scope));
  return new Set(items.filter((loss) => isCurrent(loss, contracts)).map(({ id }) => id));
};
