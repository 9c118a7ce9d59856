import { netted } from '@perennial/domain/billing/ledger/rules';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { overlapsPeriod } from '@perennial/domain/platform/access/period';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import type { Share } from '../model.ts';
import type { Payment } from '../records.ts';
import { sharesOf } from '../rules/allocation.ts';
import { currencyOn, type Sources } from '../rules/postings.ts';
import { sourcesOf } from './sources.ts';

/** `settles`: the contracts that have its money today. */
export type SettlingPayment = Payment & { currency: string; settles: Share[] };

/** In the order in which they were recorded. */
export const paymentsIn = (sources: readonly Sources[]): SettlingPayment[] => {
  const shares = Map.groupBy(
    netted(sharesOf(sources), ({ about, contract }) => [about, contract]),
    ({ about }) => about,
  );
  return sources
    .flatMap(({ payments, versions }) =>
      payments.map((one) => ({
        ...one,
        currency: one.currency ?? currencyOn(versions, one.paidOn),
        settles: shares.get(one.no)?.map(({ contract, amount }) => ({ contract, amount: -amount })) ?? [
          { contract: one.contract, amount: one.amount },
        ],
      })),
    )
    .sort((a, b) => a.openedAt - b.openedAt);
};

/** Of a payment that is divided among contracts, `amount` is this one's part and `total` the whole. */
export const paymentsUnder = async (
  store: Store,
  scope: Scope,
  { id, customer }: Pick<Contract, 'id' | 'customer'>,
  now: number,
): Promise<(Payment & { total?: number })[]> =>
  paymentsIn(await sourcesOf(store, { ...vendorOf(scope), customer }, now)).flatMap((one) => {
    const isNamed = one.isForContract && one.contract === id;
    const { amount = isNamed ? 0 : undefined } = one.settles.find(({ contract }) => contract === id) ?? {};
    const paidAt = Date.parse(one.paidOn);
    if (amount === undefined || !overlapsPeriod(scope, paidAt, paidAt + 1)) return [];
    return { ...one, amount, ...(amount !== one.amount && { total: one.amount }) };
  });
