import { runBatch } from '@perennial/connectors/gateway/batch';
import type { ConnectorHost } from '@perennial/connectors/ports';
import { refusal } from '@perennial/connectors/probe/run';
import type { RunQueries } from '@perennial/domain/prevention/probe/batch';
import { systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

export const queryRunner =
  ({ store, connectors }: { store: Store; connectors: ConnectorHost }): RunQueries =>
  async ({ tenant, site: id, queries }) => {
    const site = await store.registers.get({ tenant, actor: systemActor, requestId: id }, 'sites', id);
    if (!site) return queries.map(() => refusal(`Site ${id} does not exist.`));
    return runBatch(connectors, { tenant, site, signed: () => store.checkSets.signed(tenant, id) }, queries);
  };
