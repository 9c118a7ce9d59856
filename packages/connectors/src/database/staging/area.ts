/** A run's part of the staging server. A plan's SQL runs as the run's own role, never as the staging account. */
import { createHash, randomBytes } from 'node:crypto';
import type { Staging } from '@perennial/domain/delivery/migration/plan/rules';
import type pg from 'pg';
import { isUnavailable } from '../is-unavailable.ts';
import { openSession } from '../postgres/session.ts';
import { openNamed } from '../resolve-connection.ts';
import { createDatabase, dropAbandoned, dropDatabase, hasDatabase, loginUrl } from './databases.ts';

export type StagingArea = {
  /** This run's own database and role, created on first use. */
  url: () => Promise<string>;
  /** Those of another run of the tenant, if it has any. */
  urlOf: (no: string) => Promise<string | undefined>;
  /** A database that `close` drops. */
  temporaryUrl: () => Promise<string>;
  /** The staging account's own database. Never run a plan's SQL there. */
  serverUrl: () => Promise<string>;
  close: () => Promise<void>;
};

const connect = (connectionString: string): Promise<pg.Client> =>
  openSession({ connectionString, name: 'perennial-staging' });

/** Every role can list the names, so they reveal no tenant. Installations with their own accounts can share a server. */
const digestOf = (serverUrl: string, ...parts: string[]): string =>
  createHash('sha256')
    .update(JSON.stringify([new URL(serverUrl).username, ...parts]))
    .digest('hex')
    .slice(0, 24);

const canConnect = async (url: string): Promise<boolean> => {
  try {
    await (await connect(url)).end();
    return true;
  } catch (error) {
    if (isUnavailable(error)) throw error;
    return false;
  }
};

const withServer = async <T>(serverUrl: string, work: (server: pg.Client) => Promise<T>): Promise<T> => {
  const server = await connect(serverUrl);
  return work(server).finally(() => server.end());
};

/** Connects only when asked for a URL. Without `no`, as for a plan that is only validated, `url` is temporary. */
export const stagingArea = (
  { connection }: Staging,
  resolve: (name: Staging['connection']) => Promise<string>,
  { tenant, no }: { tenant: string; no: string | undefined },
): StagingArea => {
  const named = <T>(work: (serverUrl: string) => Promise<T>): Promise<T> =>
    openNamed(connection, resolve, work);
  const nameOf = (serverUrl: string, run: string): string =>
    `perennial_run_${digestOf(serverUrl, tenant, run)}`;
  let own: Promise<string> | undefined;
  let temporary: Promise<string> | undefined;
  let dropTemporary: (() => Promise<void>) | undefined;

  const ensure = async (serverUrl: string, run: string): Promise<string> => {
    const url = loginUrl(serverUrl, nameOf(serverUrl, run));
    // This also renews the role's password after the account's has changed.
    if (!(await canConnect(url))) await withServer(serverUrl, (server) => createDatabase(server, url));
    return url;
  };

  const temporaryUrl = (): Promise<string> => {
    temporary ??= named(async (serverUrl) => {
      const prefix = `perennial_tmp_${digestOf(serverUrl)}_`;
      const name = prefix + randomBytes(8).toString('hex');
      const url = loginUrl(serverUrl, name);
      const server = await connect(serverUrl);
      dropTemporary = () => dropDatabase(server, name).finally(() => server.end());
      await dropAbandoned(server, prefix);
      await createDatabase(server, url);
      return url;
    });
    return temporary;
  };

  return {
    url: () => {
      own ??= no === undefined ? temporaryUrl() : named((serverUrl) => ensure(serverUrl, no));
      return own;
    },
    urlOf: (run) =>
      named(async (serverUrl) => {
        const exists = await withServer(serverUrl, (server) => hasDatabase(server, nameOf(serverUrl, run)));
        return exists ? ensure(serverUrl, run) : undefined;
      }),
    temporaryUrl,
    serverUrl: () => resolve(connection),
    close: async () => {
      await Promise.allSettled([temporary]);
      await dropTemporary?.();
    },
  };
};
