import type { Contract, Tier } from '@perennial/domain/contract/rules';
import { contractOfYear } from '@perennial/domain/contract-year/rules';
import { findYear, type YearSpan } from '@perennial/domain/contract-year/years';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '../ports.ts';
import type { Of } from '../quarterly-report/facts.ts';

/** `scope` reaches the contract's customer only, so that everybody gets the same figures. `contract` is its newest version. */
export type ReviewedYear = Of & { contract: Contract; year: YearSpan; tier: Tier; now: number };

/** Undefined if the contract is outside the scope, or has no such year. */
export const reviewedYear = async (
  store: Store,
  asker: Scope,
  id: string,
  now: number,
): Promise<ReviewedYear | undefined> => {
  const contract = await store.contracts.get(asker, contractOfYear(id));
  const year = contract && findYear(contract, id);
  if (!contract || !year) return undefined;
  const { startsAt: from, endsAt: to } = year;
  const scope = {
    tenant: asker.tenant,
    requestId: asker.requestId,
    customer: contract.customer,
    actor: systemActor,
  };
  const { tier = 'standard' } = (await store.registers.get(scope, 'customers', contract.customer)) ?? {};
  return {
    scope,
    contract,
    year,
    tier,
    now,
    period: { name: year.from.slice(0, 4), from, to },
    until: Math.max(from, Math.min(now, to)),
  };
};
