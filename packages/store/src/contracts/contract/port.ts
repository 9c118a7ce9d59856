import type { Clause } from '@perennial/domain/contracts/concession/weakened';
import type { Contract, ContractDraft } from '@perennial/domain/contracts/contract/schema';

/** One version of a contract, without its text. */
export type ContractVersion = {
  id: string;
  version: number;
  effectiveFrom: number;
  createdAt: number;
  /** Id of whoever applied it. */
  actor: string;
  reason?: string;
  /** The clauses that it may make worse for the customer, whose owner is asked to acknowledge it. */
  worse?: (Clause | 'term')[];
  /** The version that it repeats from the same instant, with the changes of the amendment before it. */
  carries?: number;
  /** Of the file that was applied, if only that file's edits went into this version. */
  fileHash?: string;
};

export type ContractHow = {
  /** As people wrote it; without one every calendar stays at the version the contract names. */
  draft?: ContractDraft;
  /** Epoch ms; without one it holds from the contract's first day. */
  effectiveFrom?: number;
  reason: string | undefined;
};

export type NewContract = {
  contract: Contract;
  draft: ContractDraft;
  effectiveFrom: number;
  reason: string | undefined;
  /** Set for an amendment that the owner has not signed, and of which they are therefore notified. */
  worse?: ContractVersion['worse'];
  carries?: ContractVersion['carries'];
  fileHash?: ContractVersion['fileHash'];
};

/** A version that is not stored yet. One that `carries` an earlier one repeats it with another amendment's changes. */
export type Proposed = { contract: Contract; draft: ContractDraft; effectiveFrom: number; carries?: number };
