import type { Contract } from '@perennial/domain/contract/rules';
import type { Evidence } from '@perennial/domain/contract-year/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../ports.ts';

export type EvidenceQuery = {
  store: Store;
  /** A system scope that is limited to the contract's customer. */
  scope: Scope;
  contract: Contract;
  /** Epoch ms, half-open. */
  from: number;
  to: number;
  asOf: number;
  /** Only pieces that have a `kind` are needed. */
  kindsOnly?: boolean | undefined;
};

/**
 * Returns at least the pieces whose `about`, or else `at`, lies in the period. The caller drops the others, and those
 * from after `asOf`.
 */
export type EvidenceSource = (query: EvidenceQuery) => Promise<Evidence[]>;
