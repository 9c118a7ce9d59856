/** Chooses how a migration reaches a database: through a site agent, through SSH, or directly. */

import {
  type AgentEndpoint,
  addressText,
  type Dial,
  type Endpoint,
  routed,
} from '@perennial/connectors/database/link/dial';
import { dialAllowed } from '@perennial/connectors/database/link/direct';
import { verifiableDatabase } from '@perennial/connectors/database/link/postgres-login';
import type { AgentLinks } from '@perennial/connectors/database/link/through-agent';
import type { SshLinks } from '@perennial/connectors/database/link/through-ssh';
import { linkDown, setupFault } from '@perennial/connectors/database/source-error';
import type { ConnectorHost } from '@perennial/connectors/ports';
import type { AgentBox } from '@perennial/connectors/upgrade/agent/port';
import { allowedAt, targetFault } from '@perennial/domain/net/allow';
import { systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { msg } from '@perennial/messages/message';
import { parseVendorList, type VendorEntry } from './vendor-list.ts';

/** `public, db.example:5432, acme-vendor=10.20.0.0/16`. @throws Error naming the entry that cannot be read. */
export const parseDatabaseHosts = (text: string): VendorEntry[] =>
  parseVendorList(text.toLowerCase(), targetFault);

export type RouteDeps = Pick<ConnectorHost, 'resolveSecret' | 'siteAllow'> & {
  store: Pick<Store, 'agents' | 'agentTasks' | 'registers'>;
  /** Where intake reaches this process. */
  workerUrl: string;
  agents: AgentLinks;
  ssh: SshLinks;
};

/** After a failure, an agent waits up to a minute before it calls again. */
const offlineMs = 90_000;

const throughAgent =
  ({ store, workerUrl, agents }: RouteDeps, tenant: string, id: string, endpoint: AgentEndpoint): Dial =>
  async () => {
    const agent = (await store.agents.find(tenant, id))?.agent;
    if (!agent || agent.revokedAt !== undefined) throw setupFault(msg('link.noAgent', { agent: id }));
    if (Date.now() - (agent.seenAt ?? 0) > offlineMs) throw linkDown(msg('link.agentLost', { agent: id }));
    if (agent.protocol === 1) throw setupFault(msg('link.oldAgent', { agent: id }));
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
