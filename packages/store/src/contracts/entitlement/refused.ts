import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { EntitlementRefusal } from './port.ts';

export type ContractRefusal = { contract: Pick<Contract, 'id' | 'customer'>; refusal: EntitlementRefusal };

/** Aborts the transaction that opens a run, so that no customer's units stay reserved. */
export class EntitlementsRefused extends Error {
  readonly refusals: readonly ContractRefusal[];

  constructor(refusals: readonly ContractRefusal[]) {
    super(`no units are left under ${refusals.map(({ contract }) => contract.id).join(', ')}`);
    this.refusals = refusals;
  }
}
