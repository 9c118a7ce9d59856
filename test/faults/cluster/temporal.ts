/** Temporal's four services as separate processes on PostgreSQL. No registry has a binary of the server, so it is compiled. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { accepts } from '@perennial/devstack/daemons/probe';
import type { Place } from '@perennial/devstack/place';
import { StartFailure } from '@perennial/devstack/process/await-ready';
import type { ChildSpec } from '@perennial/devstack/process/supervised';

const run = promisify(execFile);
const version = '1.32.0';
const temporalServices = ['frontend', 'history', 'matching', 'worker'] as const;

/** Returns the folder of the programs `server` and `sql`. */
const compile = async ({ root, env }: Place, say: (line: string) => void): Promise<string> => {
  const folder = join(root, '.devstack', 'bin', `temporalServer-${version}`);
  if (existsSync(folder)) return folder;
  say(`Compiling Temporal ${version} with Go, once. This takes about ten minutes on two cores.`);
  const programs = ['server', 'tools/sql'].map((name) => `go.temporal.io/server/cmd/${name}@v${version}`);
  const GOBIN = `${folder}.part`;
  await mkdir(GOBIN, { recursive: true });
  await run('go', ['install', '-tags', 'disable_grpc_modules', ...programs], {
    env: { ...env, GOBIN, CGO_ENABLED: '0' },
  }).catch((error: unknown) => {
    throw new StartFailure('Failed to compile Temporal', 'put Go 1.27 or newer on PATH', `${error}`);
  });
  await rename(GOBIN, folder);
  return folder;
};

const createSchemas = async (tool: string, postgres: URL): Promise<void> => {
  const env = {
    SQL_PLUGIN: 'postgres12',
    SQL_HOST: postgres.hostname,
    SQL_PORT: postgres.port,
    SQL_USER: postgres.username,
    SQL_PASSWORD: postgres.password,
  };
  for (const name of ['temporal', 'visibility']) {
    const sql = (...args: string[]) => run(tool, ['--database', name, ...args], { env });
    await sql('create-database');
    await sql('setup-schema', '--version', '0.0');
    await sql('update-schema', '--schema-name', `postgresql/v12/${name}`);
  }
};

const datastore = (postgres: URL, databaseName: string, maxConns: number) => ({
  sql: {
    pluginName: 'postgres12',
    databaseName,
    connectAddr: postgres.host,
    connectProtocol: 'tcp',
    user: postgres.username,
    password: postgres.password,
    maxConns,
    maxIdleConns: maxConns,
  },
});

/** Creates the databases and the configuration. The shards and dynamic configuration are those of the Compose file. */
export const prepareTemporal = async (
  place: Place,
  postgres: URL,
  nextPort: () => number,
  say: (line: string) => void,
): Promise<{ address: string; specs: ChildSpec[] }> => {
  const programs = await compile(place, say);
  await createSchemas(join(programs, 'sql'), postgres);
  const services = temporalServices.map((name) => ({
    name,
    rpc: { grpcPort: nextPort(), membershipPort: nextPort(), bindOnIP: '127.0.0.1' },
  }));
  const address = `127.0.0.1:${services[0]?.rpc.grpcPort}`;
  const cluster = { enabled: true, initialFailoverVersion: 1, rpcName: 'frontend', rpcAddress: address };
  const config = {
    log: { stdout: true, level: 'warn' },
    persistence: {
      defaultStore: 'main',
      visibilityStore: 'visibility',
      numHistoryShards: 16,
      datastores: {
        main: datastore(postgres, 'temporal', 16),
        visibility: datastore(postgres, 'visibility', 4),
      },
    },
    global: { membership: { maxJoinDuration: '30s', broadcastAddress: '127.0.0.1' } },
    services: Object.fromEntries(services.map(({ name, rpc }) => [name, { rpc }])),
    clusterMetadata: {
      failoverVersionIncrement: 10,
      masterClusterName: 'active',
      currentClusterName: 'active',
      clusterInformation: { active: cluster },
    },
    dynamicConfigClient: {
      filepath: join(place.root, 'deploy/compose/temporal/dynamic-config.yaml'),
      pollInterval: '60s',
    },
  };
  // JSON is valid YAML.
  const file = join(place.dir, 'temporal.yaml');
  await writeFile(file, JSON.stringify(config));
  const specs = services.map(({ name, rpc }) => ({
    name: `temporal-${name}`,
    command: join(programs, 'server'),
    args: ['--config-file', file, '--allow-no-auth', 'start', '--service', name],
    env: {},
    cwd: place.dir,
    log: join(place.dir, 'log', `temporal-${name}.log`),
    graceMs: 500,
    // Temporal's own worker serves no gRPC.
    ready: () => accepts(name === 'worker' ? rpc.membershipPort : rpc.grpcPort),
  }));
  return { address, specs };
};
