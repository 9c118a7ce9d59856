/** The vendor's price for a piece of work. It is a one-off charge, and the work then uses no allowance. */
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { invalidField } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { Session } from '@perennial/store/core/transaction';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import type { AccountItem } from '../records.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

export type PricedWork = {
  no: string;
  title: string;
  customer: string;
  site?: string;
  contract?: string | undefined;
};

/**
 * The contract in force, or else the customer's last one.
 * @throws DomainError `request.invalid` if there is none, or it is not in `currency`.
 */
export const contractToCharge = async (
  { store, now }: Deps,
  scope: Scope,
  { customer, site, contract: named }: Omit<PricedWork, 'no' | 'title'>,
  currency?: string,
): Promise<Contract> => {
  const own = { ...vendorOf(scope), customer };
  const running = await store.contracts.allInForce(own, customer, now(), site === undefined ? [] : [site]);
  const contract =
    running.find(({ id }) => id === named) ??
    running[0] ??
    (await store.contracts.list(own)).sort((a, b) => b.to.localeCompare(a.to))[0];
  if (!contract) throw invalidField('/price', 'noContract', msg('statement.noContract'));
  if (currency && currency !== currencyOf(contract))
    throw invalidField('/price', 'currency', msg('statement.currencyOnDay', { currency }));
  return contract;
};

export const priceOf = async (store: Store, scope: Scope, work: string): Promise<AccountItem | undefined> =>
  (await store.accountItems.list(scope, { work })).items.find(({ reversedOn }) => !reversedOn);

export const reversePrice = async (
  { store, now }: Deps,
  session: Session,
  scope: Scope,
  work: string,
): Promise<void> => {
  const old = await priceOf(store, vendorOf(scope), work);
  const contract = old && (await store.contracts.get(vendorOf(scope), old.contract));
  if (!old || !contract) return;
  const reversedOn = dateAt(contract.timeZone, now());
  await (await store.accountItems.within(session)).update(scope, old.no, (item) => ({
    record: { ...item, reversedOn },
    action: 'reversed',
  }));
};

/** It is dated today, because an opening balance would absorb an earlier charge. */
export const chargeFor = (
  { no, title, customer }: PricedWork,
  contract: Contract,
  { price, currency = currencyOf(contract) }: { price: number; currency?: string | undefined },
  now: number,
): Omit<AccountItem, 'tenant' | 'rev' | 'no'> => ({
  kind: 'charge',
  work: no,
  amount: price,
  currency,
  date: dateAt(contract.timeZone, now),
  reference: oneLine(`${no} ${title}`, 100),
  customer,
  contract: contract.id,
  openedAt: now,
});
