/**
 * The one way to a site, for steps, probes, checks, surveys, retention and migrations. This folder decides whether work
 * goes to the site's agent or runs from the worker.
 */
import type { Site } from '@perennial/domain/customers/register/schema';
import { agentSilentMs } from '@perennial/domain/delivery/site-test/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import type { ConnectorHost } from '../ports.ts';
import { addressesOf } from '../probe/site.ts';
import type { AgentBox } from '../upgrade/agent/port.ts';
import { OrderRefused } from '../upgrade/errors.ts';
import type { ProbedSite } from '../upgrade/health/site.ts';
import { openTarget, type TargetHost, targetHostOf } from '../upgrade/open-target.ts';
import type { UpgradeTarget } from '../upgrade/ports.ts';
import { withShellOf } from '../upgrade/strict.ts';

/** `seenAt` is absent until the agent has polled. */
export type AgentStatus = { seenAt?: number | undefined };

export type GatewayDeps = {
  connectors: ConnectorHost;
  store: { agents: { find: (tenant: string, id: string) => Promise<{ agent: AgentStatus } | undefined> } };
};

export type Gateway = {
  site: Site;
  host: TargetHost;
  agentStatus: (id: string) => Promise<AgentStatus>;
};

/** Called while a task waits for an agent: each time that it is found silent, and once when it is back. */
export type SilenceListener = (isSilent: boolean) => Promise<void>;

/** An agent asks for its tasks every 8 s, also while it works on one. */
const quietMs = 12_000;

const reportingSilence = (box: AgentBox, onSilence: SilenceListener): AgentBox => {
  let wasSilent = false;
  return {
    ...box,
    look: async (task) => {
      const seen = await box.look(task);
      const isSilent = seen.answer === undefined && seen.silentMs > quietMs;
      if (isSilent || wasSilent) await onSilence(isSilent);
      wasSilent = isSilent;
      return seen;
    },
  };
};

export const gatewayTo = (
  { connectors, store }: GatewayDeps,
  tenant: string,
  site: Site,
  onSilence?: SilenceListener,
): Gateway => {
  const host = targetHostOf(connectors, { tenant, site: site.id });
  const { agentBox } = host;
  return {
    site,
    host:
      agentBox && onSilence ? { ...host, agentBox: (id) => reportingSilence(agentBox(id), onSilence) } : host,
    agentStatus: async (id) => (await store.agents.find(tenant, id))?.agent ?? {},
  };
};

/** For work that does not wait for an agent to return. Rejects if the agent has stopped polling. */
export const pollingAgent = async (
  { host, agentStatus }: Gateway,
  id: string,
  now: number,
): Promise<AgentBox> => {
  const { seenAt = 0 } = await agentStatus(id);
  if (!host.agentBox || now - seenAt > agentSilentMs)
    throw new CodedError(msg('siteTest.agentSilent', { id }));
  return host.agentBox(id);
};

const noTarget = (id: string): UpgradeTarget => {
  const refuse = (): Promise<never> => Promise.reject(new OrderRefused(msg('rollout.noTarget', { id })));
  return { execute: refuse, ask: refuse, facts: async () => ({}), close: async () => undefined };
};

/** `target` runs a plan's steps, and `probed` serves its probes and tools. The caller closes `target`. */
export type SiteAccess = { target: UpgradeTarget; probed: ProbedSite };

/** A site without a target refuses scripts, but can still be probed. */
export const openForPlan = async (
  gateway: Gateway,
  plan: Pick<ProbedSite, 'planHash' | 'planVersion' | 'env'>,
): Promise<SiteAccess> => {
  const { site, host } = gateway;
  const agent = site.target?.kind === 'agent' ? host.agentBox?.(site.target.id) : undefined;
  const opened = site.target ? await openTarget(site.target, host) : noTarget(site.id);
  // An agent chooses the shell itself, from the signed plan.
  const target = agent ? opened : withShellOf({ version: plan.planVersion }, opened);
  return { target, probed: { ...addressesOf(site), ...plan, target, deps: host, agent } };
};
