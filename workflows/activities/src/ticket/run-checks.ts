import { judgeCheck } from '@perennial/connectors/checks/probe';
import { CheckInconclusive } from '@perennial/connectors/errors';
import { evidenceOf } from '@perennial/connectors/evidence';
import { type ConnectorHost, connectorsFor } from '@perennial/connectors/ports';
import { runSiteCheck } from '@perennial/connectors/probe/at-site';
import { addressesOf } from '@perennial/connectors/probe/site';
import { runCheck } from '@perennial/connectors/registry';
import type { TicketActivities } from '@perennial/definitions/ticket/activities';
import { ticketCheck } from '@perennial/domain/probe/ticket-check';
import type { Store } from '@perennial/features/store';
import type { RegisterRepository } from '@perennial/store/ports';
import { siteOf } from './site-of.ts';

export type CheckDeps = {
  registers: Pick<RegisterRepository, 'get'>;
  checkSets: Pick<Store['checkSets'], 'signed'>;
  connectors: ConnectorHost;
};

/** Runs every automated check of the ticket's module at its site; one that cannot be run is inconclusive, never passed. */
export const runChecks =
  ({ registers, checkSets, connectors }: CheckDeps): TicketActivities['runChecks'] =>
  async ({ workflowId, attempt, ...at }) => {
    const { site, module } = await siteOf(registers, at, workflowId);
    const checked = { tenant: at.tenant, site, signed: () => checkSets.signed(at.tenant, site.id) };
    return Promise.all(
      module.checks.map(async (check) => {
        const about = { kind: check.kind, check: check.id };
        let agentRefusal = '';
        try {
          if (site.checkAgent !== undefined && check.how !== 'command') {
            const result = await runSiteCheck(connectors, checked, ticketCheck(module.id, check));
            if (result.outcome !== 'refused') return { ...about, ...judgeCheck(check, result) };
            // The worker needs no signature for these checks, so it tries them itself.
            agentRefusal = result.evidence;
          }
          const key = `${workflowId}/check/${attempt}/${check.id}`;
          const deps = connectorsFor(connectors, at, key);
          return { ...about, ...(await runCheck(check, addressesOf(site), deps)) };
        } catch (e) {
          if (!(e instanceof CheckInconclusive)) throw e;
          return { ...about, result: 'inconclusive' as const, evidence: evidenceOf(e.message, agentRefusal) };
        }
      }),
    );
  };
