import type { Clause } from '@perennial/domain/contracts/concession/weakened';
import type { ContractDraft } from '@perennial/domain/contracts/contract/rules';
import type { Affects } from '@perennial/domain/delivery/distribution/rules';
import type { RequirementSpec } from '@perennial/domain/quality/requirement/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Entry, Work } from '@perennial/feature-kit/record/entry';
import type { Locale } from '@perennial/messages/translate';
import type { ContractVersion } from '@perennial/store/contracts/contract/port';
import type { UseCaseDeps } from './deps.ts';
import type { Report } from './report.ts';
import type { Store } from './store.ts';

/** `isAsSigned`: it takes effect on the signed day, on terms that are no worse. */
export type RenewalCheck = { no: string; worse: Clause[]; hasOtherTerm: boolean; isAsSigned: boolean };

/** `unsaved` has the terms of a version that is only previewed. */
export type NextVersion = Pick<ContractVersion, 'id' | 'version' | 'effectiveFrom' | 'worse'> & {
  unsaved?: ContractDraft;
};

type OpenOffer = {
  no: string;
  from: string;
  to: string;
  currency: string;
  fees: number[];
  remark?: string | undefined;
};

export type Reading = { store: Store; scope: Scope; locale: Locale; now: number };

export type WorkQuery = Reading & {
  /** Work of other owners may be left out. Absent: everybody's. */
  person: string | undefined;
  customer: string | undefined;
  /** The last due date of periodic work, as YYYY-MM-DD. */
  through: string;
};

/** The points at which the platform calls into the modules. */
export type Hooks = {
  /** Items for the inbox, besides the `tasks` of its record types. */
  work?: (query: WorkQuery) => Promise<Work[]>;
  /** The vendor's records that a customer's user may find, although they belong to no customer. */
  sharedEntries?: (reading: Reading, text: string) => Promise<Entry[]>;
  /** Reports that a personal link opens, besides those of `report.ts`. */
  linkedReports?: Report[];
  /** Compares a contract version with the renewal that the customer has signed, if there is one. */
  againstRenewal?: (
    store: Store,
    scope: Scope,
    draft: ContractDraft,
    effectiveFrom: number,
  ) => Promise<RenewalCheck | undefined>;
  /** If a version corrects an unconfirmed amendment: its clauses that are worse than the terms before both. */
  correctedClauses?: (store: Store, scope: Scope, next: NextVersion) => Promise<ContractVersion['worse']>;
  /** A module's proposal to renew a contract, while it can still be accepted. */
  openOffer?: (store: Store, scope: Scope, contract: string) => Promise<OpenOffer | undefined>;
  /** @throws DomainError `request.invalid` if a release affects records that do not exist. */
  checkAffected?: (store: Store, scope: Scope, affects: Affects | undefined) => Promise<void>;
  /** The requirements that an upgrade of a product must test for these customers. */
  requirementsOf?: (
    store: Store,
    scope: Scope,
    product: string,
    customers: string[],
  ) => Promise<RequirementSpec[]>;
  /** Called with the subjects, `{type}/{id}`, of a leaver's duties after they were reassigned. */
  afterHandover?: (
    deps: Pick<UseCaseDeps, 'store' | 'command' | 'now'> & { consoleUrl: string },
    tenant: string,
    subjects: string[],
  ) => Promise<void>;
};
