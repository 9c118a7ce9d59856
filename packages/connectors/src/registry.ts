/** Every way to roll back, by its `how`: a way the registers know and this does not is a compile error. */
import type { RollbackStep } from '@perennial/domain/customers/register/schema';
import type { ConnectorDeps, RollbackOutcome, SiteTarget } from './ports.ts';
import { rollbackCommand } from './rollback/command.ts';
import { rollbackHttp } from './rollback/http.ts';

/** Runs one automated rollback step at a site. Throws `RollbackFailed` when it did not succeed. */
export const runRollback = async (
  step: RollbackStep,
  site: SiteTarget,
  deps: ConnectorDeps,
): Promise<RollbackOutcome> => {
  switch (step.how) {
    case 'http':
      return rollbackHttp(step, site, deps);
    case 'command':
      return rollbackCommand(step, site, deps);
  }
};
