import type { AutomatedCheck } from '@perennial/domain/customers/register/schema';
import type { CheckOutcome, ConnectorDeps, SiteTarget } from '../ports.ts';
import { checkCommand } from './command.ts';
import { checkProbe } from './probe.ts';

/**
 * Runs one automated check against a site, read-only. Throws `CheckInconclusive` when it cannot be run (network,
 * missing secret, unknown command, timeout): that is neither a pass nor a fail.
 */
export const runCheck = async (
  check: AutomatedCheck,
  site: SiteTarget,
  deps: ConnectorDeps,
): Promise<CheckOutcome> => {
  switch (check.how) {
    case 'http':
    case 'sql':
      return checkProbe(check, site, deps);
    case 'command':
      return checkCommand(check, site, deps);
  }
};
