/** A cluster on loopback: three mongod, Temporal's four services on PostgreSQL, and two replicas of each Perennial process. */

import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { mailSpec } from '@perennial/devstack/daemons/mail';
import { environment, inherited } from '@perennial/devstack/env';
import { dirOf, rootOf } from '@perennial/devstack/here';
import { choosePorts, type Ports, randomBase, wantedPorts } from '@perennial/devstack/ports';
import { awaitReady } from '@perennial/devstack/process/await-ready';
import { claim, release } from '@perennial/devstack/process/claim';
import { newFamily } from '@perennial/devstack/process/family';
import type { ChildSpec, Supervised } from '@perennial/devstack/process/supervised';
import { consoleProxyEnv, serviceSpec, services } from '@perennial/devstack/services';
import { pingTemporal } from '@perennial/devstack/setup-remote';
import type { Network } from '@perennial/testkit/stack/network';
import { type ReplicaSet, startReplicaSet } from './replica-set.ts';
import { openSmallDisk, type SmallDisk } from './small-disk.ts';
import { prepareTemporal } from './temporal.ts';
import { until } from './until.ts';

export type Cluster = {
  dir: string;
  /** `mongod-1`, `temporal-history`, `intake-2` and so on. A process that exits is restarted. */
  processes: Map<string, Supervised>;
  mongodb: ReplicaSet;
  postgres: TestPostgres;
  /** The disk of `mongod-1`, if it was asked for. */
  disk: SmallDisk | undefined;
  network: Network | undefined;
  temporal: string;
  masterKey: Uint8Array;
  /** Each console forwards to the services of its own replica. */
  replicas: Record<'intake' | 'console' | 'notification' | 'reporting', string>[];
  /** Runs the `perennial` command with the cluster's settings. */
  cli: (args: string[], settings?: Record<string, string>) => Promise<unknown>;
  stop: () => Promise<void>;
};

export type ClusterOptions = {
  say: (line: string) => void;
  settings?: Record<string, string>;
  smallDisk?: boolean;
  /** Perennial's processes reach MongoDB and Temporal through it. */
  network?: Network;
};

const urlsOf = (ports: Ports): Cluster['replicas'][number] => ({
  intake: `http://127.0.0.1:${ports.intake}`,
  console: `http://127.0.0.1:${ports.console}`,
  notification: `http://127.0.0.1:${ports.notification}`,
  reporting: `http://127.0.0.1:${ports.reporting}`,
});

export const portOf = (address: string): number => Number(address.split(':').at(-1));

const settingsThrough = async (
  network: Network,
  mongodb: ReplicaSet,
  temporal: string,
): Promise<Record<string, string>> => {
  const proxy = `&proxyHost=127.0.0.1&proxyPort=${await network.socks([...mongodb.ports.values()])}`;
  return {
    MONGODB_URI: `${mongodb.uri}${proxy}`,
    AUDIT_ANCHORS_URI: `${mongodb.anchorsUri}${proxy}`,
    TEMPORAL_ADDRESS: `127.0.0.1:${await network.forward(portOf(temporal))}`,
  };
};

/** The data and logs stay in `.devstack/cluster` until the next start. */
export const startCluster = async ({
  say,
  settings,
  smallDisk,
  network,
}: ClusterOptions): Promise<Cluster> => {
  const root = rootOf();
  const place = { root, dir: join(dirOf(root), 'cluster'), env: inherited(environment, true) };
  // Exiting runs the handlers that end the cluster's processes.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(1));
  // A claim also ends the processes that a killed run has left.
  if (!(await claim(place.dir, say)).taken) throw new Error(`A cluster is already running in ${place.dir}`);
  for (const name of readdirSync(place.dir))
    if (name !== 'supervisor.lock') rmSync(join(place.dir, name), { recursive: true });
  const base = await randomBase();
  const portSets = [await choosePorts(wantedPorts(base)), await choosePorts(wantedPorts(base + 20))] as const;
  let lastPort = base + 450;
  const nextPort = () => ++lastPort;

  const disk = smallDisk ? await openSmallDisk(join(place.dir, 'mongod-1')) : undefined;
  const postgres = await startPostgres(
    ['fsync=on', 'shared_buffers=1GB', 'max_wal_size=4GB'].flatMap((one) => ['-c', one]),
  );
  // Own process groups: the kernel hangs up on a whole group that has a paused member when its shell exits.
  const family = newFamily(place.dir, true);
  const processes = new Map<string, Supervised>();
  const start = async (spec: ChildSpec): Promise<void> => {
    const child = family.add(disk && spec.name === 'mongod-1' ? disk.mountFor(spec) : spec);
    processes.set(spec.name, child);
    await awaitReady(child, new AbortController().signal);
  };
  const stop = async (): Promise<void> => {
    for (const child of processes.values()) child.killNow();
    await family.stop();
    await postgres.stop();
    disk?.close();
    release(place.dir);
  };
  try {
    const temporal = await prepareTemporal(place, new URL(postgres.url), nextPort, say);
    say('Starting MongoDB and Temporal');
    const [mongodb] = await Promise.all([
      startReplicaSet(place, nextPort, start),
      start(mailSpec(place, portSets[0])),
      ...temporal.specs.map(start),
    ]);
    await until('Temporal', () =>
      pingTemporal({ address: temporal.address }, 'temporal-system', 2_000).then(
        () => true,
        () => false,
      ),
    );
    const [masterKey, replicas, front] = [randomBytes(32), portSets.map(urlsOf), urlsOf(portSets[0])];
    const env = {
      HOST: '127.0.0.1',
      MONGODB_URI: mongodb.uri,
      AUDIT_ANCHORS_URI: mongodb.anchorsUri,
      AUDIT_SEALER: 'worker',
      TEMPORAL_ADDRESS: temporal.address,
      TEMPORAL_NAMESPACE: 'default',
      SMTP_URL: `smtp://127.0.0.1:${portSets[0].smtp}`,
      INTAKE_URL: front.intake,
      CONSOLE_URL: front.console,
      PERENNIAL_MASTER_KEY: masterKey.toString('base64'),
      AUTH_SECRET: randomBytes(32).toString('hex'),
      PROXY_SECRET: randomBytes(32).toString('hex'),
      ...settings,
    };
    const cli: Cluster['cli'] = (args, more) =>
      promisify(execFile)(process.execPath, [join(root, 'packages/cli/bin/perennial.mjs'), ...args], {
        cwd: place.dir,
        env: { ...place.env, ...env, ...more },
      });
    await cli(['setup']);
    const proxied = network && (await settingsThrough(network, mongodb, temporal.address));
    say('Starting two replicas of each Perennial process');
    for (const [index, ports] of portSets.entries())
      await Promise.all(
        services.map((service) => {
          const name = `${service.name}-${index + 1}`;
          const own = { ...env, ...proxied, ...consoleProxyEnv(urlsOf(ports), env) };
          return start({
            ...serviceSpec(service, place, ports, own),
            name,
            log: join(place.dir, 'log', `${name}.log`),
          });
        }),
      );
    return {
      dir: place.dir,
      processes,
      mongodb,
      postgres,
      disk,
      network,
      temporal: temporal.address,
      masterKey,
      replicas,
      cli,
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
};
