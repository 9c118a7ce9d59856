import type { Scope } from '@perennial/domain/scope/rules';
import type { LoadedStatement, StatementKey } from '../model.ts';
import type { Payment, SubmittedStatement } from '../records.ts';

export type Accounts = {
  /**
   * The confirmed statement of a period, or else what it would be now. Undefined outside the scope.
   * @throws DomainError `auth.forbidden` if it reaches beyond an auditor's period.
   */
  read(scope: Scope, key: StatementKey): Promise<LoadedStatement | undefined>;
  /** With this contract's part of each payment that settles several. */
  payments(
    scope: Scope,
    contract: { id: string; customer: string },
  ): Promise<(Payment & { total?: number })[]>;
  /** Whether it no longer holds, as after a payment that was recorded late. */
  isOutdated(scope: Scope, record: SubmittedStatement): Promise<boolean>;
};
