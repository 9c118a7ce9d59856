import type { Clause } from '@perennial/domain/concession/weakened';
import type { ContractDraft } from '@perennial/domain/contract/rules';
import type { Affects } from '@perennial/domain/distribution/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from './deps.ts';
import type { Store } from './store.ts';

/** `isAsSigned`: it takes effect on the signed day, on terms that are no worse. */
export type RenewalCheck = { no: string; worse: Clause[]; hasOtherTerm: boolean; isAsSigned: boolean };

/** The points at which the platform calls into the modules. */
export type Hooks = {
  /** Compares a contract version with the renewal that the customer has signed, if there is one. */
  againstRenewal?: (
    store: Store,
    scope: Scope,
    draft: ContractDraft,
    effectiveFrom: number,
  ) => Promise<RenewalCheck | undefined>;
  /** @throws DomainError `request.invalid` if a release affects records that do not exist. */
  checkAffected?: (store: Store, scope: Scope, affects: Affects | undefined) => Promise<void>;
  /** Called with the subjects, `{type}/{id}`, of a leaver's duties after they were reassigned. */
  afterHandover?: (
    deps: Pick<UseCaseDeps, 'store' | 'command' | 'now'> & { consoleUrl: string },
    tenant: string,
    subjects: string[],
  ) => Promise<void>;
};
