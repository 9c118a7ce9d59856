/** Chooses how a migration reaches a database: through a site agent, through SSH, or directly. */

import type { Site } from '@perennial/domain/customers/register/schema';
import type { AgentTask } from '@perennial/domain/delivery/upgrade/agent/task';
import { allowedAt } from '@perennial/domain/platform/net/allow';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { type AgentEndpoint, addressText, type Dial, type Endpoint, routed } from '../database/link/dial.ts';
import { dialAllowed } from '../database/link/direct.ts';
import { verifiableDatabase } from '../database/link/postgres-login.ts';
import { type AgentLinks, agentLinks } from '../database/link/through-agent.ts';
import { type SshLinks, sshLinks } from '../database/link/through-ssh.ts';
import { linkDown, setupFault } from '../database/source-error.ts';
import type { ConnectorHost } from '../ports.ts';
import type { AgentBox } from '../upgrade/agent/port.ts';
import type { AgentStatus } from './gateway.ts';

type Links = { agents: AgentLinks; ssh: SshLinks };

/** The tunnels that a process shares among its migrations. The caller closes both. */
export const openLinks = (): Links => ({ agents: agentLinks(), ssh: sshLinks() });

type LinkAgent = AgentStatus & { site: string; revokedAt?: number | undefined };

type RouteStore = {
  agents: { find: (tenant: string, id: string) => Promise<{ agent: LinkAgent } | undefined> };
  agentTasks: {
    give: (
      tenant: string,
      to: { agent: string; site: string; worker: string },
      task: AgentTask,
    ) => Promise<void>;
    look: (tenant: string, task: string) => ReturnType<AgentBox['look']>;
  };
  registers: { get: (scope: Scope, register: 'sites', id: string) => Promise<Site | undefined> };
};

export type RouteDeps = Pick<ConnectorHost, 'resolveSecret' | 'siteAllow'> &
  Links & {
    store: RouteStore;
    /** Where intake reaches this process. */
    workerUrl: string;
  };

/** After a failure, an agent waits up to a minute before it calls again. */
const offlineMs = 90_000;

const throughAgent =
  ({ store, workerUrl, agents }: RouteDeps, tenant: string, id: string, endpoint: AgentEndpoint): Dial =>
  async () => {
    const agent = (await store.agents.find(tenant, id))?.agent;
    if (!agent || agent.revokedAt !== undefined) throw setupFault(msg('link.noAgent', { agent: id }));
    if (Date.now() - (agent.seenAt ?? 0) > offlineMs) throw linkDown(msg('link.agentLost', { agent: id }));
    const box: AgentBox = {
      give: (task) => store.agentTasks.give(tenant, { agent: id, site: agent.site, worker: workerUrl }, task),
      look: (task) => store.agentTasks.look(tenant, task),
    };
    return agents.dial({ tenant, id, box }, endpoint);
  };

const throughSsh =
  (
    { store, ssh, resolveSecret, siteAllow }: RouteDeps,
    tenant: string,
    site: string,
    endpoint: Endpoint,
  ): Dial =>
  async () => {
    const scope = { tenant, actor: systemActor, requestId: `ssh/${site}` };
    const target = (await store.registers.get(scope, 'sites', site))?.target;
    const login = target?.kind === 'agent' ? undefined : target?.ssh;
    if (!login) throw setupFault(msg('link.noSshLogin', { site }));
    const key = await resolveSecret(login.key, tenant);
    return ssh.dial({ ...login, key, allow: allowedAt(siteAllow, tenant, site) }, endpoint);
  };

/** Returns the connection string for the drivers. `allowed` restricts direct connections, unless it is undefined. */
export const routeDatabase = (
  deps: RouteDeps,
  tenant: string,
  connectionString: string,
  allowed: readonly string[] | undefined,
): string => {
  if (allowed === undefined && !/[?&](agent|ssh)=/.test(connectionString)) return connectionString;
  const url = URL.parse(connectionString);
  if (!url?.hostname || ['host', 'port', 'socket'].some((name) => url.searchParams.has(name)))
    throw setupFault(msg('link.needsHost'));
  const [agent, site] = [url.searchParams.get('agent'), url.searchParams.get('ssh')];
  if (agent !== null && site !== null) throw setupFault(msg('link.twoRoutes'));
  for (const name of ['agent', 'ssh']) url.searchParams.delete(name);
  const endpoint = {
    host: url.hostname.replace(/^\[(.*)\]$/, '$1'),
    port: Number(url.port) || (url.protocol.startsWith('postgres') ? 5432 : 3306),
  };
  const database = verifiableDatabase(url);
  const key = JSON.stringify([deps.workerUrl, tenant, agent, site, addressText(endpoint), database]);
  if (agent !== null)
    return routed(
      url.href,
      key,
      throughAgent(deps, tenant, agent, database ? { ...endpoint, database } : endpoint),
      'tunnel',
    );
  if (site !== null) return routed(url.href, key, throughSsh(deps, tenant, site, endpoint), 'tunnel');
  return routed(url.href, key, () => dialAllowed(endpoint, allowed ?? []));
};
