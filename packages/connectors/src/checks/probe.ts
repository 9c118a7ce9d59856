/** A ticket's HTTP and SQL checks. */
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { type ProbedCheck, probeOfCheck } from '@perennial/domain/prevention/probe/ticket-check';
import { CheckInconclusive } from '../errors.ts';
import { evidenceOf } from '../evidence.ts';
import type { CheckOutcome, ConnectorDeps, SiteTarget } from '../ports.ts';
import { shownStatuses } from '../probe/http.ts';
import { shownValue } from '../probe/port.ts';
import { runProbe } from '../probe/run.ts';
import { directSite } from '../probe/site.ts';

const passed = (evidence: string): CheckOutcome => ({ result: 'pass', evidence: evidenceOf(evidence) });
const failed = (...evidence: string[]): CheckOutcome => ({
  result: 'fail',
  evidence: evidenceOf(...evidence),
});

/** Only a response can fail a check. @throws CheckInconclusive without one. */
export const judgeCheck = (check: ProbedCheck, { rows, http, evidence }: ProbeResult): CheckOutcome => {
  if (check.how === 'sql' && rows) {
    const value = rows[0]?.[0];
    const seen = `query answered ${shownValue(value)}`;
    return value === check.expect ? passed(seen) : failed(`${seen}, expected "${check.expect}"`);
  }
  if (check.how === 'http' && http?.status !== undefined) {
    const { request, status, missing, excerpt = '' } = http;
    const seen = `${request} answered ${status}`;
    if (missing === 'status')
      return failed(`${seen}, expected ${shownStatuses(check.expectStatus)}`, excerpt);
    if (missing === 'text') return failed(`${seen} without the text "${check.expectText}"`, excerpt);
    return passed(check.expectText === undefined ? seen : `${seen} with the text "${check.expectText}"`);
  }
  throw new CheckInconclusive(`check ${check.id} could not be run: ${evidence}`);
};

export const checkProbe = async (
  check: ProbedCheck,
  site: SiteTarget,
  deps: ConnectorDeps,
): Promise<CheckOutcome> => {
  const direct = directSite(site, deps, { mayFallBack: true });
  return judgeCheck(check, await runProbe(probeOfCheck(check), direct, { anyRole: true }));
};
