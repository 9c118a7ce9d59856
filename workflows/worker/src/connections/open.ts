/** Resolves the connection names in migration plans, within what the operator allows. */

import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { StepDeps } from '@perennial/activities/delivery/migration/deps';
import { addressText } from '@perennial/connectors/database/link/dial';
import { setupFault } from '@perennial/connectors/database/source-error';
import { openLinks, routeDatabase } from '@perennial/connectors/gateway/database';
import { type ConnectorHost, isSecretName } from '@perennial/connectors/ports';
import type { Store } from '@perennial/features/store';
import { msg } from '@perennial/messages/message';
import type { Logger } from '@perennial/service-kit/logger';
import type { Upgrades } from '@perennial/service-kit/upgrade';
import type { readSettings } from '../env.ts';
import { builtInStaging } from './built-in-staging.ts';
import { hostsFor } from './database-hosts.ts';
import { checkSourcePath } from './source-folders.ts';
import { uploadCache } from './uploads.ts';

type Settings = ReturnType<typeof readSettings>;

export type Connections = {
  resolve: StepDeps['resolveSecret'];
  /** The sockets of site agents, which intake forwards to the process's HTTP port. */
  upgrades: Upgrades;
  close: () => Promise<void>;
};

const ownUrl = ({ HOST, PORT }: Settings): string => {
  const addresses = Object.values(networkInterfaces())
    .flatMap((list) => list ?? [])
    .filter(({ internal, scopeid }) => !internal && !scopeid);
  const external = addresses.find(({ family }) => family === 'IPv4') ?? addresses[0];
  const host = ['0.0.0.0', '::'].includes(HOST) ? (external?.address ?? 'localhost') : HOST;
  return `http://${addressText({ host, port: PORT })}`;
};

export const openConnections = (
  env: Settings,
  store: Store,
  connectors: ConnectorHost,
  logger: Logger,
): Connections => {
  const { agents, ssh } = openLinks();
  const routes = { ...connectors, store, agents, ssh, workerUrl: env.WORKER_INTERNAL_URL ?? ownUrl(env) };
  const cacheFolder = join(tmpdir(), `perennial-uploads-${process.getuid?.()}`);
  const uploads = uploadCache(store.sourceUploads, cacheFolder);
  const own = [cacheFolder, env.PERENNIAL_PRIVATE_FOLDER, env.AUDIT_ANCHORS].filter(
    (path) => path !== undefined,
  );
  const sweep = (): Promise<void> =>
    uploads
      .sweep(Date.now())
      .catch((err: unknown) => logger.warn({ err }, 'failed to remove old uploads; will retry'));
  const sweeper = setInterval(sweep, 3_600_000).unref();
  return {
    resolve: async (name, tenant, as) => {
      if (name === 'built-in') return builtInStaging(env);
      if (!isSecretName(name)) {
        if (as !== 'folder') throw setupFault(msg('source.uploadKind'));
        return uploads.folderOf(tenant, name.slice('upload:'.length));
      }
      const value = await connectors.resolveSecret(name, tenant);
      if (as === 'folder')
        return checkSourcePath(value, tenant, { allowed: env.PERENNIAL_SOURCE_FOLDERS, own });
      // The operator wrote the value of a variable.
      const allowed = name.startsWith('env:') ? undefined : hostsFor(env.PERENNIAL_DATABASE_HOSTS, tenant);
      return routeDatabase(routes, tenant, value, allowed);
    },
    upgrades: { path: /^\/links\//, handle: agents.accept },
    close: async () => {
      clearInterval(sweeper);
      agents.close();
      await ssh.close();
    },
  };
};
