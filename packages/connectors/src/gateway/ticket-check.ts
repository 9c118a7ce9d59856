import type { AutomatedCheck } from '@perennial/domain/customers/register/schema';
import { ticketCheck } from '@perennial/domain/prevention/probe/ticket-check';
import { judgeCheck } from '../checks/probe.ts';
import { runCheck } from '../checks/run.ts';
import { CheckInconclusive } from '../errors.ts';
import { evidenceOf } from '../evidence.ts';
import { type CheckOutcome, type ConnectorHost, connectorsFor } from '../ports.ts';
import { addressesOf } from '../probe/site.ts';
import { type CheckedSite, runSiteCheck } from './check.ts';

/** Runs a check of a ticket's module, through the site's agent where that accepts it. `key` is its idempotency key. */
export const runTicketCheck = async (
  connectors: ConnectorHost,
  of: CheckedSite,
  { module, check, key }: { module: string; check: AutomatedCheck; key: string },
): Promise<CheckOutcome | { result: 'inconclusive'; evidence: string }> => {
  const { tenant, site } = of;
  let agentRefusal = '';
  try {
    if (site.checkAgent !== undefined && check.how !== 'command') {
      const result = await runSiteCheck(connectors, of, ticketCheck(module, check));
      if (result.outcome !== 'refused') return judgeCheck(check, result);
      // The worker needs no signature for these checks, so it tries them itself.
      agentRefusal = result.evidence;
    }
    return await runCheck(
      check,
      addressesOf(site),
      connectorsFor(connectors, { tenant, site: site.id }, key),
    );
  } catch (error) {
    if (!(error instanceof CheckInconclusive)) throw error;
    return { result: 'inconclusive', evidence: evidenceOf(error.message, agentRefusal) };
  }
};
