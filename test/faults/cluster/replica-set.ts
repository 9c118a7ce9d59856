/** Three MongoDB members with the default election timeout, and an account that may only read and write. */
import { randomBytes } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { accepts } from '@perennial/devstack/daemons/probe';
import type { Place } from '@perennial/devstack/place';
import type { ChildSpec } from '@perennial/devstack/process/supervised';
import { ensureMongod } from '@perennial/devstack/programs';
import { type Document, MongoClient } from 'mongodb';
import { until } from './until.ts';

export type ReplicaSet = {
  uri: string;
  ports: Map<string, number>;
  /** For the audit anchors. */
  anchorsUri: string;
  /** Runs an administrator's command on one member. */
  command: (member: string, command: Document) => Promise<Document>;
  /** The member that accepts writes and when it was elected, if there is one. `except` is not asked. */
  primary: (except?: string) => Promise<{ name: string; electedAt: number } | undefined>;
};

export const memberNames = ['mongod-1', 'mongod-2', 'mongod-3'] as const;

const parameters = [
  'diagnosticDataCollectionEnabled=false',
  // By default a secondary tries a frozen primary for another 7 s, during which the new one has no majority for its writes.
  'oplogFetcherSteadyStateMaxFetcherRestarts=0',
];

const settings = {
  // A secondary reports to a frozen primary for 30 s. Until then the new one commits only once per heartbeat, by default 2 s.
  heartbeatIntervalMillis: 500,
  // Before it accepts writes, a new primary waits up to 10 s for the frozen one to answer a heartbeat.
  catchUpTimeoutMillis: 1_000,
};

/** `start` runs a member and resolves when it listens. */
export const startReplicaSet = async (
  place: Place,
  nextPort: () => number,
  start: (spec: ChildSpec) => Promise<void>,
): Promise<ReplicaSet> => {
  const { command: mongod } = await ensureMongod(place);
  const [keyFile, password] = [join(place.dir, 'replica-key'), randomBytes(16).toString('hex')];
  await writeFile(keyFile, randomBytes(48).toString('base64'), { mode: 0o600 });
  const ports = new Map<string, number>(memberNames.map((name) => [name, nextPort()]));
  const hosts = [...ports.values()].map((port) => `127.0.0.1:${port}`);

  const send = async (login: string, member: string, command: Document, db = 'admin'): Promise<Document> => {
    await using client = new MongoClient(`mongodb://${login}127.0.0.1:${ports.get(member)}`, {
      directConnection: true,
      serverSelectionTimeoutMS: 2_000,
      socketTimeoutMS: 15_000,
    });
    return await client.db(db).command(command);
  };
  const root = `root:${password}@`;
  const primary: ReplicaSet['primary'] = async (except) => {
    for (const name of memberNames.filter((one) => one !== except)) {
      // A member that is down has no status.
      const status = await send(root, name, { replSetGetStatus: 1 }).catch(() => undefined);
      const leader = status?.members.find((member: Document) => member.self && member.stateStr === 'PRIMARY');
      if (leader) return { name, electedAt: status?.electionCandidateMetrics.lastElectionDate.getTime() };
    }
    return undefined;
  };

  let isInitiated = false;
  await Promise.all(
    [...ports].map(async ([name, port]) => {
      const path = join(place.dir, name);
      await mkdir(path, { recursive: true });
      await start({
        name,
        command: mongod,
        args: [
          '--dbpath',
          path,
          '--bind_ip',
          '127.0.0.1',
          '--port',
          `${port}`,
          '--nounixsocket',
          '--quiet',
          '--replSet',
          'cluster',
          '--keyFile',
          keyFile,
          '--wiredTigerCacheSizeGB',
          '1',
          '--oplogSize',
          '512',
          ...parameters.flatMap((parameter) => ['--setParameter', parameter]),
        ],
        env: place.env,
        cwd: place.dir,
        log: join(place.dir, 'log', `${name}.log`),
        graceMs: 500,
        ready: async () => {
          if (!(await accepts(port))) return false;
          const hello = await send('', name, { hello: 1 });
          return hello.isWritablePrimary || hello.secondary || !isInitiated;
        },
      });
    }),
  );
  const [first] = memberNames;
  await send('', first, {
    replSetInitiate: { _id: 'cluster', members: hosts.map((host, _id) => ({ _id, host })), settings },
  });
  isInitiated = true;
  const leader = await until('a first primary', async () => {
    for (const name of memberNames) if ((await send('', name, { hello: 1 })).isWritablePrimary) return name;
    return undefined;
  });
  await send('', leader, { createUser: 'root', pwd: password, roles: ['root'] });
  const roles = ['perennial', 'anchors'].map((db) => ({ role: 'readWrite', db }));
  await send(root, leader, { createUser: 'perennial', pwd: password, roles });
  const uriOf = (db: string) =>
    `mongodb://perennial:${password}@${hosts}/${db}?replicaSet=cluster&authSource=admin`;
  return {
    ports,
    uri: uriOf('perennial'),
    anchorsUri: uriOf('anchors'),
    command: (member, command) => send(root, member, command),
    primary,
  };
};
