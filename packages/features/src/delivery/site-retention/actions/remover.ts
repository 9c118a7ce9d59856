/** Reaches a site to remove what has expired there. */
import { gatewayTo, openForPlan } from '@perennial/connectors/gateway/gateway';
import { callTool } from '@perennial/connectors/upgrade/tools/call';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { RemoveCall } from '@perennial/domain/delivery/upgrade/agent/tool-call';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import type { LoopDeps } from '../../../background.ts';
import type { Store } from '../../../store.ts';
import type { Leftover } from '../rules.ts';

type Remover = {
  /** Rejects if the site would refuse to remove it. */
  check: (item: Leftover) => Promise<void>;
  remove: (item: Leftover) => Promise<void>;
  close: () => Promise<void>;
};

const siteTimeoutMs = 10 * 60_000;

/** Any signed plan of the site serves, because one that failed its rehearsal was never signed. */
const signedPlanOf = async (store: Store, tenant: string, site: string): Promise<string> => {
  for (const { planHash } of await store.siteUpgrades.atSite(tenant, site))
    if (await store.upgrades.mayFollow(tenant, planHash, site)) return planHash;
  throw new CodedError(msg('siteRetention.noSignedPlan'));
};

const whatOf = ({ kind, location, planHash }: Leftover): RemoveCall['what'] => {
  if (kind === 'artifacts') return { kind, planHash };
  return kind === 'listings' ? { kind } : { kind: 'copy', location };
};

export const openRemover = async (deps: LoopDeps, tenant: string, site: Site): Promise<Remover> => {
  const { id } = site;
  if (!site.target) throw new CodedError(msg('rollout.noTarget', { id }));
  const gateway = gatewayTo(deps, tenant, site);
  const planHash = await signedPlanOf(deps.store, tenant, id);
  const { target, probed } = await openForPlan(gateway, { planHash, env: {} });
  const signal = AbortSignal.timeout(siteTimeoutMs);
  const call = async (item: Leftover, isDryRun: boolean): Promise<void> => {
    const { remove } = await callTool(
      { probed, plan: {}, signal },
      { tool: 'remove', site: id, upgrade: item.upgrade, what: whatOf(item), isDryRun },
    );
    if (!remove) throw new CodedError(msg('site.agentUnexpected'));
  };
  return { check: (item) => call(item, true), remove: (item) => call(item, false), close: target.close };
};
