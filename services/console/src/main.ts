import { serve } from '@hono/node-server';
import { linkPath } from '@perennial/domain/delivery/upgrade/agent/rules';
import { withClientAddress } from '@perennial/service-kit/client-address';
import { releaseStartUpMemory } from '@perennial/service-kit/collect-garbage';
import { createLogger } from '@perennial/service-kit/logger';
import { onShutdown } from '@perennial/service-kit/shutdown';
import { startTracing } from '@perennial/service-kit/tracing';
import {
  acceptUpgrades,
  forwardUpgrade,
  serverOptionsOf,
  type Upgrades,
} from '@perennial/service-kit/upgrade';
import { createConsole } from './app.ts';
import { built, ensureBuilt } from './build.ts';
import { environment, readEnv } from './env.ts';
import { observed } from './observed.ts';

const { port, host, links, upstream, proxies, tracing } = readEnv(environment);
if (tracing) await startTracing('console', tracing, createLogger('console', 'warn'));
if (!process.argv.includes('--prebuilt')) await ensureBuilt();
const app = await createConsole({ links, upstream, folder: built, proxySecret: proxies?.secret });
// The console shows the secret to the services; it does not accept it from its own clients.
const fetch = withClientAddress(observed(app).fetch, { networks: proxies?.networks ?? [] });
const agentLinks: Upgrades = {
  path: linkPath,
  handle: (request, socket, head) =>
    forwardUpgrade(request, socket, head, new URL(request.url ?? '', upstream?.intake ?? links.intake)),
};
const server = serve({ fetch, port, hostname: host, serverOptions: serverOptionsOf(agentLinks) });
const closeLinks = acceptUpgrades(server, agentLinks);
server.once('error', (error) => {
  process.stderr.write(`console failed to listen on ${host}:${port}: ${error.message}\n`);
  process.exit(1);
});
releaseStartUpMemory();
// Live boards keep their connections open indefinitely.
onShutdown(async () => {
  closeLinks();
  const closed = new Promise((resolve) => server.close(resolve));
  if ('closeAllConnections' in server) server.closeAllConnections();
  await closed;
  return true;
});
