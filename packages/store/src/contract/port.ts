import type { Clause } from '@perennial/domain/concession/weakened';
import type { Contract, ContractDraft } from '@perennial/domain/contract/schema';
import type { ServiceKey } from '@perennial/domain/entitlement/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { SiteCover } from './site-cover.ts';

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

export interface ContractRepository {
  /**
   * A new version when anything differs from the last one, in force from the contract's first day unless told otherwise.
   * @throws DomainError `request.invalid` at `/reason` where it is not the first one and no reason is given.
   */
  put(scope: Scope, contract: Omit<Contract, 'version'>, how: ContractHow): Promise<Contract>;
  /** Without a version the newest, in force or not yet. */
  get(scope: Scope, id: string, version?: number): Promise<Contract | undefined>;
  /** The newest version of each. */
  list(scope: Scope): Promise<Contract[]>;
  /** Ascending; empty where there is no such contract. */
  versions(scope: Scope, id: string): Promise<ContractVersion[]>;
  /** What was applied as this version, its calendars not pinned. */
  draft(scope: Scope, id: string, version: number): Promise<ContractDraft | undefined>;
  /** The version in force for a customer, or one of its sites, at an instant, on a date (of the contract's zone) the contract covers. */
  inForce(scope: Scope, customer: string, at: number, site?: string): Promise<Contract | undefined>;
  /** All of a customer's overlapping contracts, or those of some sites, starting with the one that `inForce` returns. */
  allInForce(scope: Scope, customer: string, at: number, sites?: readonly string[]): Promise<Contract[]>;
  siteCover(scope: Scope, contract: Pick<Contract, 'id' | 'customer'>): Promise<SiteCover>;
  /** The services that the newest version of any contract includes. */
  includedServices(tenant: string): Promise<ServiceKey[]>;
  /** Of all tenants: the contracts of which some version has a clause with a reminder. */
  withReminders(): Promise<{ tenant: string; id: string }[]>;
  /** The version of one contract that has taken effect last at an instant, whatever its dates. */
  versionAt(scope: Scope, id: string, at: number): Promise<Contract | undefined>;
}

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
