import { periodOn } from '@perennial/domain/contracts/contract/periods';
import type { Contract, Tier } from '@perennial/domain/contracts/contract/rules';
import { findYear, type YearSpan } from '@perennial/domain/contracts/contract/years';
import { contractOfYear } from '@perennial/domain/contracts/obligation/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { historyOf, termsAt, type VersionInForce } from '@perennial/store/contracts/contract/history';
import type { Of } from '@perennial/store/contracts/quarterly-report/facts';
import type { Store } from '../../../store.ts';

/**
 * `scope` reaches the contract's customer only, so that everybody gets the same figures. `contract` has the clauses of
 * the year's last day, or of today in a running year.
 */
export type ReviewedYear = Of & {
  contract: Contract;
  history: VersionInForce[];
  year: YearSpan;
  tier: Tier;
  now: number;
};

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
  const history = await historyOf(store.contracts, scope, contract.id);
  return {
    scope,
    contract: termsAt(history, contract, Math.min(Math.max(now, from), to - 1)),
    history,
    year,
    tier,
    now,
    period: { name: periodOn({ ...contract, periods: 'contract' }, 'year', year.from).name, from, to },
    until: Math.max(from, Math.min(now, to)),
  };
};
