/** Finds the service terms that the vendor has yet to enter or confirm. */
import type { Contract, ServiceTerm } from '@perennial/domain/contracts/contract/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { endOf } from '@perennial/store/contracts/contract/effective';
import { latestTerms } from '@perennial/store/contracts/contract/history';
import { successorOf } from '@perennial/store/contracts/contract/successor';
import type { UseCaseDeps } from '../../../deps.ts';
import type { ContractOrigin } from '../../register/records.ts';
import { isSame } from '../../register/workbook/compare.ts';
import type { ServicePlan } from '../records.ts';
import { contractOrigins } from './origins.ts';
import { builtInPlans } from './plans.ts';

/** `assumed`: taken from a built-in plan, and in force until the vendor corrects them. */
export type OpenTerms = {
  contract: Contract;
  plan: string | undefined;
  assumed: ServiceTerm[];
  isPending: boolean;
};

const assumedTerms = (
  contract: Contract,
  origin: ContractOrigin | undefined,
  builtIn: ServicePlan[],
): ServiceTerm[] => {
  const { title = '', services, levels, phases, credits, obligations, unentered } = contract;
  // Before there were plans, only the generated title marked the standard contract.
  const id = origin?.plan ?? (/: annual service contract \d{4}$/.test(title) && 'standard');
  const terms = builtIn.find((plan) => plan.id === id)?.terms;
  if (!terms || origin?.isConfirmed || unentered) return [];
  const assumed: ServiceTerm[] = isSame(services, terms.services) ? ['services'] : [];
  if (isSame(levels, terms.levels) && !phases?.length && !credits) assumed.push('sla');
  if (assumed.includes('services') && !obligations?.schedule) assumed.push('obligations');
  return assumed;
};

/** Of every contract. Many contracts have no SLA, so only a missing list of services leaves one pending. */
export const openTerms = async ({ store, now }: UseCaseDeps, scope: Scope): Promise<OpenTerms[]> => {
  const { contracts, originOf } = await contractOrigins(store, scope);
  const builtIn = builtInPlans();
  const items: OpenTerms[] = [];
  for (const newest of contracts) {
    const contract = await latestTerms(store.contracts, scope, newest);
    const assumed = assumedTerms(contract, originOf.get(contract.id), builtIn);
    // An ended contract matters until it is renewed, because the renewal continues its terms.
    const matters = now() < endOf(contract) || !successorOf(newest, contracts);
    items.push({
      contract,
      assumed,
      plan: originOf.get(contract.id)?.plan,
      isPending: matters && (contract.unentered ?? assumed).includes('services'),
    });
  }
  return items;
};
