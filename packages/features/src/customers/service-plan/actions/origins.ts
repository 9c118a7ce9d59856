import type { Scope } from '@perennial/domain/scope/rules';
import { successorOf } from '@perennial/store/contracts/contract/successor';
import type { Store } from '../../../store.ts';
import type { ContractOrigin } from '../../register/records.ts';

/** All contracts, oldest first, and where each has its terms from. A renewal has the origin of the contract before it. */
export const contractOrigins = async (store: Store, scope: Scope) => {
  const origins = (await store.customerOrigins.list(scope)).items.flatMap(({ contracts }) => contracts);
  const originOf = new Map<string, ContractOrigin | undefined>(origins.map((one) => [one.id, one]));
  const contracts = (await store.contracts.list(scope)).sort((a, b) => a.from.localeCompare(b.from));
  for (const contract of contracts) {
    const next = successorOf(contract, contracts);
    if (next && !originOf.has(next.id)) originOf.set(next.id, originOf.get(contract.id));
  }
  return { contracts, originOf };
};
