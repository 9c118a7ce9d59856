import { runSiteCheck } from '@perennial/connectors/gateway/check';
import type { ConnectorHost } from '@perennial/connectors/ports';
import { type ProbeOptions, refusal } from '@perennial/connectors/probe/run';
import type { CheckRequest, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { siteForScripts } from '@perennial/features/prevention/product/queries/of-site';
import type { Store } from '@perennial/features/store';

export type CheckDeps = {
  store: Pick<Store, 'registers' | 'checkSets' | 'products'>;
  connectors: ConnectorHost;
};

/** Runs one check at a site, through its agent if it has one. */
export const runCheckAt = async (
  { store, connectors }: CheckDeps,
  { tenant, site: id, check }: CheckRequest,
  options?: ProbeOptions,
): Promise<ProbeResult> => {
  const site = await store.registers.get({ tenant, actor: systemActor, requestId: check.id }, 'sites', id);
  if (!site) return refusal(`Site ${id} does not exist.`);
  return runSiteCheck(
    connectors,
    {
      tenant,
      site: await siteForScripts(store, { tenant }, site),
      signed: () => store.checkSets.signed(tenant, id),
    },
    check,
    options,
  );
};
