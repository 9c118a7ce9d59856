import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Place } from '../place.ts';
import { readJson, writeJson } from '../process/files.ts';
import type { ChildSpec } from '../process/supervised.ts';
import { ensureMongod } from '../programs.ts';
import { accepts } from './probe.ts';

export type MongodOptions = {
  place: Place;
  /** Name of the data directory inside `place.dir`. */
  folder: string;
  port: number;
  /** Server parameters, as `name=value`. */
  parameters: readonly string[];
  /** For a caller that does not want MongoDB's driver in its own process. */
  becomePrimary?: typeof becomePrimaryHere;
};

const localParameters = [
  // A single member has no successor to wait for when it shuts down.
  'shutdownTimeoutMillisForSignaledShutdown=0',
  'diagnosticDataCollectionEnabled=false',
  // The default of 33,000 takes 70 MB. All of Perennial's pools together have fewer than 300 connections.
  'wiredTigerSessionMax=2000',
  // Most of the store's collections and indexes are rarely used, and each open one takes 100 kB.
  'wiredTigerFileHandleCloseMinimum=100',
  'wiredTigerFileHandleCloseIdleTime=30',
  'tcmallocReleaseRate=10485760',
];

const replicaSetName = 'perennial';

const becomePrimaryHere = async (port: number, replicaSet: string): Promise<boolean> =>
  (await import('@perennial/store/platform/local/replica-set')).becomePrimary(port, replicaSet);

/** MongoDB as a replica set of one member, because transactions need a replica set. */
export const mongodSpec = async (options: MongodOptions): Promise<ChildSpec> => {
  const { place, folder, port, parameters, becomePrimary = becomePrimaryHere } = options;
  const path = join(place.dir, folder);
  const versionFile = join(path, 'written-by.json');
  mkdirSync(path, { recursive: true, mode: 0o700 });
  const { command, series } = await ensureMongod(place, readJson<{ series: string }>(versionFile)?.series);
  return {
    name: 'store',
    command,
    args: [
      '--dbpath',
      path,
      '--bind_ip',
      '127.0.0.1',
      '--port',
      `${port}`,
      '--nounixsocket',
      '--quiet',
      // The defaults take half of the memory and a twentieth of the disk, on a machine that runs everything else too.
      '--replSet',
      replicaSetName,
      '--wiredTigerCacheSizeGB',
      '1',
      '--oplogSize',
      '512',
      ...[...localParameters, ...parameters].flatMap((parameter) => ['--setParameter', parameter]),
    ],
    env: place.env,
    cwd: place.dir,
    log: join(place.dir, 'log', 'store.log'),
    graceMs: 20_000,
    ready: async () => {
      if (!(await accepts(port)) || !(await becomePrimary(port, replicaSetName))) return false;
      writeJson(versionFile, { series });
      return true;
    },
  };
};
