import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { canFollow } from '@perennial/domain/contracts/contract/sites';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { startOf } from '@perennial/store/contracts/contract/effective';
import { papersOf } from '../../../contracts/amendment/queries/papers.ts';
import type { Store } from '../../../store.ts';
import type { Renewal } from '../records.ts';

export const isAgreed = ({ onPaper, state }: Renewal): boolean =>
  state === 'confirmed' || (onPaper && state !== 'withdrawn');

export const isAmendment = ({ contract, next }: Pick<Renewal, 'contract' | 'next'>): boolean =>
  contract === next;

/** The contract that continues this one, however it was entered. The renewal of a parallel contract does not. */
export const nextContractOf = async (
  store: Store,
  asker: Scope,
  contract: Contract,
): Promise<Contract | undefined> => {
  const scope = { ...vendorOf(asker), customer: contract.customer };
  const all = await store.contracts.list(scope);
  if (all.length === 1) return undefined;
  const agreed = (await store.renewals.list(scope)).items.filter((one) => isAgreed(one) && !isAmendment(one));
  return all
    .toSorted((a, b) => a.from.localeCompare(b.from))
    .find((one) => {
      const origin = agreed.find(({ next }) => next === one.id);
      return origin ? origin.contract === contract.id : canFollow(contract, one, all);
    });
};

export const latestRenewal = async (
  store: Store,
  scope: Scope,
  contract: string,
): Promise<Renewal | undefined> => (await store.renewals.list(scope, { contract, limit: 1 })).items[0];

/** A renewal on paper with the fee and term that its contract has now, since the vendor may have corrected them. */
export const asEntered = async ({ contracts }: Store, scope: Scope, renewal: Renewal): Promise<Renewal> => {
  const next = renewal.onPaper && renewal.state !== 'confirmed' && (await contracts.get(scope, renewal.next));
  if (!next) return renewal;
  const { annualFee } = (await contracts.versionAt(scope, next.id, startOf(next))) ?? next;
  return { ...renewal, from: next.from, to: next.to, fee: annualFee?.amount ?? 0 };
};

/** Entered at a higher fee, with neither the owner's confirmation nor the signed paper. */
export const isUnconfirmed = async (store: Store, scope: Scope, renewal: Renewal): Promise<boolean> => {
  const { onPaper, state, fee, oldFee = 0, next } = await asEntered(store, scope, renewal);
  if (!onPaper || state === 'confirmed' || state === 'withdrawn' || fee <= oldFee) return false;
  return (await papersOf(store, scope, next)).length === 0;
};

type Terms = Pick<Renewal, 'fee' | 'from' | 'to'>;

export const haveSameTerms = (a: Terms, b: Terms): boolean =>
  a.fee === b.fee && a.from === b.from && a.to === b.to;

/** An entry whose contract was corrected, or an offer for a contract that was extended or continued in another way. */
export const isOutdated = async (store: Store, scope: Scope, renewal: Renewal): Promise<boolean> => {
  if (renewal.onPaper) return !haveSameTerms(renewal, await asEntered(store, scope, renewal));
  const contract = await store.contracts.get(scope, renewal.contract);
  if (contract && isAmendment(renewal)) return contract.to < renewal.from;
  if (!contract || contract.to >= renewal.from) return true;
  const other =
    (await nextContractOf(store, scope, contract)) ?? (await store.contracts.get(scope, renewal.next));
  return other !== undefined;
};
