import { serve as listen } from '@hono/node-server';
import { type ProxyTrust, withClientAddress } from './client-address.ts';
import { releaseStartUpMemory } from './collect-garbage.ts';
import type { Logger } from './logger.ts';
import { onShutdown } from './shutdown.ts';
import { acceptUpgrades, serverOptionsOf, type Upgrades } from './upgrade.ts';

export type ServeOptions = {
  fetch: (request: Request, env: object) => Response | Promise<Response>;
  /** The proxies whose `X-Forwarded-For` is trusted. Default: none. */
  proxies?: ProxyTrust;
  host: string;
  /** With 0 a free port is chosen and logged. */
  port: number;
  logger: Logger;
  upgrades?: Upgrades;
  /** Run in order after the last request has ended. */
  closers?: (() => Promise<void>)[];
  /** Called first, so that open streams (SSE) can end. */
  onStopping?: () => void;
  /** How long open requests may take to end. Default 8000 ms. */
  drainMs?: number;
};

/** Listens until SIGTERM or SIGINT, then lets open requests end, runs the closers and exits. */
export const serve = ({
  fetch,
  proxies = { networks: [] },
  host,
  port,
  logger,
  upgrades,
  closers = [],
  onStopping,
  drainMs = 8_000,
}: ServeOptions): void => {
  const serverOptions = serverOptionsOf(upgrades);
  const server = listen(
    { fetch: withClientAddress(fetch, proxies), hostname: host, port, serverOptions },
    (at) => logger.info({ host, port: at.port }, 'listening'),
  );
  const closeUpgraded = upgrades && acceptUpgrades(server, upgrades);
  server.once('error', (err) => {
    logger.fatal({ err }, `failed to listen on ${host}:${port}`);
    process.exit(1);
  });
  releaseStartUpMemory();
  onShutdown(async () => {
    onStopping?.();
    closeUpgraded?.();
    setTimeout(() => process.exit(0), drainMs + 3_000).unref();
    setTimeout(() => 'closeAllConnections' in server && server.closeAllConnections(), drainMs).unref();
    const closed = new Promise((resolve) => server.close(resolve));
    // A connection with an open request becomes idle later.
    setInterval(() => 'closeIdleConnections' in server && server.closeIdleConnections(), 100).unref();
    await closed;
    try {
      for (const close of closers) await close();
      return true;
    } catch (err) {
      logger.error({ err }, 'failed to shut down cleanly');
      return false;
    }
  });
};
