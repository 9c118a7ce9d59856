import { runTicketCheck } from '@perennial/connectors/gateway/ticket-check';
import type { ConnectorHost } from '@perennial/connectors/ports';
import type { TicketActivities } from '@perennial/definitions/desk/ticket/activities';
import type { Store } from '@perennial/features/store';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';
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
        const key = `${workflowId}/check/${attempt}/${check.id}`;
        const outcome = await runTicketCheck(connectors, checked, { module: module.id, check, key });
        return { kind: check.kind, check: check.id, ...outcome };
      }),
    );
  };
