import type { Scope } from '@perennial/domain/scope/rules';
import type { LoadedStatement, StatementKey } from '../model.ts';

export type Accounts = {
  /**
   * The confirmed statement of a period, or else what it would be now. Undefined outside the scope.
   * @throws DomainError `auth.forbidden` if it reaches beyond an auditor's period.
   */
  read(scope: Scope, key: StatementKey): Promise<LoadedStatement | undefined>;
};
