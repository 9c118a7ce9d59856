/**
 * A whole local Perennial: claims its data folder, starts what no environment variable replaces, keeps it
 * running, tells the world when everything serves, and ends all of it. `npm start` and the test fixtures
 * are thin callers of `runStack`.
 */

import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { anchorsFolder } from './anchors.ts';
import { authSecret } from './auth-secret.ts';
import { mailSpec } from './daemons/mail.ts';
import type { MongodOptions } from './daemons/mongod.ts';
import { prepareStore } from './daemons/store.ts';
import { hasOpenMigration, temporalSpec } from './daemons/temporal.ts';
import { temporalUiSpec } from './daemons/temporal-ui.ts';
import { type Environment, type RemoteTemporal, remoteStore, remoteTemporal, temporalOf } from './env.ts';
import { type StackDetails, withGiven } from './given.ts';
import type { Given } from './given-settings.ts';
import { keepSettings } from './kept-settings.ts';
import { masterKeyFile, masterKeyOf } from './master-key.ts';
import { refuseIfMovedOut } from './moved-out.ts';
import type { Place } from './place.ts';
import { choosePorts, isFree, type Ports, wantedPorts } from './ports.ts';
import { awaitReady, StartFailure } from './process/await-ready.ts';
import { claim, release } from './process/claim.ts';
import { newFamily } from './process/family.ts';
import { readJson, removeFile, writeJson } from './process/files.ts';
import type { Identity } from './process/identity.ts';
import { runOnDemand } from './process/on-demand.ts';
import { type PortClaims, portClaims } from './process/port-claims.ts';
import { removeRegistry } from './process/registry.ts';
import { compacted } from './process/shared.ts';
import { ensureProgram } from './programs.ts';
import { type Addresses, addressesOf, type Demo, type Ready, readyFile, writeReady } from './ready.ts';
import { redact } from './redact.ts';
import { consoleProxyEnv, type NodeProcess, serviceEnv, serviceSpec } from './services.ts';
import { setDataAside } from './set-aside.ts';
import { type StagingStarter, stagingStarter } from './staging-starter.ts';

export type StackHooks = Pick<MongodOptions, 'becomePrimary'> & {
  /** Runs while the databases start. */
  build?: (signal: AbortSignal) => Promise<void>;
  /** Throws when a remote store does not answer. */
  pingStore?: (uri: string) => Promise<void>;
  /** Creates search attributes and indexes, before the services start. */
  prepare?: (addresses: Addresses, temporal: RemoteTemporal) => Promise<void>;
  /** Whether `perennial init` has run on the store. */
  hasVendor?: (uri: string) => Promise<boolean>;
  /** Runs once the services are ready. */
  seed?: (addresses: Addresses & StackDetails) => Promise<Demo | undefined>;
};

export type StackOptions = {
  place: Place;
  /** Read for TEMPORAL_ADDRESS (or a profile) and MONGODB_URI. */
  env: Environment;
  /** Absent in tests, which must never send through the developer's own SMTP_URL. */
  given?: Given;
  portBase?: number;
  /** Move the folder's data aside first. */
  fresh: boolean;
  mail: boolean;
  /** Server parameters of the local MongoDB, as `name=value`. */
  storeParameters?: readonly string[];
  /** Workflow history need not outlast a power cut, which makes Temporal faster. Default: it must. */
  disposable?: boolean;
  services: NodeProcess[];
  /**
   * Saves memory: the HTTP services, the mail viewer and Temporal UI's proxy share one process, and the copy worker runs only
   * while a migration is open.
   */
  compact?: boolean;
  /** Given to services on top of the addresses, e.g. shorter intervals in tests. */
  serviceEnv?: Record<string, string>;
  /** Own process groups, so that Ctrl-C reaches only the supervisor. */
  detached: boolean;
  log: (line: string) => void;
  signal: AbortSignal;
  hooks?: StackHooks;
};

export type Stack = {
  ready: Ready & StackDetails;
  pids: () => Record<string, number>;
  stop: () => Promise<void>;
};

export class AlreadyRunning extends Error {
  readonly by: Identity;
  constructor(by: Identity) {
    super(`already running as process ${by.pid}`);
    this.by = by;
  }
}

/** A data folder keeps its ports unless another base is given, because links in sent mail name them. */
const portsFor = async (dir: string, given: number | undefined, { take }: PortClaims): Promise<Ports> => {
  const file = join(dir, 'ports.json');
  const last = readJson<{ base: number | null; ports: Ports }>(file);
  const base = given ?? last?.base ?? undefined;
  const same = last?.base === (base ?? null) ? last.ports : {};
  const ports = await choosePorts(
    wantedPorts(base),
    same,
    async (port) => (await isFree(port)) && take(port),
  );
  writeJson(file, { base: base ?? null, ports });
  return ports;
};

const reachable = async (variable: string, address: string, ping: () => Promise<void>) => {
  await ping().catch((error: unknown) => {
    const why = error instanceof Error ? error.message : String(error);
    const remedy = `start it, correct ${variable}, or unset ${variable} to use a local one`;
    throw new StartFailure(
      `${variable} is set to ${address}, but no working server responds there`,
      remedy,
      why,
    );
  });
};

/** Whoever interrupts the start does not wait for the demo. @throws the signal's reason */
const unlessAborted = async <T>(
  signal: AbortSignal,
  work: Promise<T> | undefined,
): Promise<T | undefined> => {
  const { promise, reject } = Promise.withResolvers<never>();
  const stop = () => reject(signal.reason);
  signal.addEventListener('abort', stop);
  try {
    if (signal.aborted) stop();
    return await Promise.race([work, promise]);
  } finally {
    signal.removeEventListener('abort', stop);
  }
};

/** Resolves when everything serves. Throws StartFailure, AlreadyRunning or the signal's reason, and leaves nothing behind. */
export const runStack = async (options: StackOptions): Promise<Stack> => {
  const { place, env, signal, given = {}, hooks = {} } = options;
  const remote = { temporal: remoteTemporal(env), store: remoteStore(env) };
  const claimed = await claim(place.dir, options.log);
  if (!claimed.taken) throw new AlreadyRunning(claimed.by);
  const family = newFamily(place.dir, options.detached);
  const claims = portClaims();
  let stopOnDemand: (() => Promise<void>) | undefined;
  let staging: StagingStarter | undefined;
  const stop = async () => {
    await staging?.close();
    await stopOnDemand?.();
    removeFile(readyFile(place.dir));
    await family.stop();
    removeRegistry(place.dir);
    claims.release();
    release(place.dir);
  };
  try {
    const { temporal, store } = remote;
    if (temporal) {
      const { reachTemporal } = await import('./setup-remote.ts');
      await reachable('TEMPORAL_ADDRESS', temporal.address, () => reachTemporal(temporal));
    }
    if (store) await reachable('MONGODB_URI', redact(store), async () => hooks.pingStore?.(store));
    const replaced = options.fresh && setDataAside(place.dir);
    if (replaced) options.log(`the previous data is in ${replaced}; delete it when you no longer need it`);
    refuseIfMovedOut(place.dir);
    mkdirSync(join(place.dir, 'mail'), { recursive: true });
    keepSettings(place.dir, options.env);
    const ports = await portsFor(place.dir, options.portBase, claims);
    const where = {
      ...place,
      ...(temporal
        ? { temporal: { ...temporal, ...(env.TEMPORAL_UI_URL ? { ui: env.TEMPORAL_UI_URL } : {}) } }
        : {}),
      ...(store ? { mongodb: store } : {}),
    };
    const anchors = resolve(env.AUDIT_ANCHORS || anchorsFolder(place.dir, store ? 'external' : 'local'));
    const addresses = { ...withGiven(addressesOf(ports, where), ports, given), anchors };
    const intakeUrl = given.urls?.intake ?? addresses.intake;
    if (!temporal) await ensureProgram('temporal', place.root);
    const localStore = store
      ? undefined
      : await prepareStore({
          ...options,
          ...hooks,
          port: ports.store,
          parameters: options.storeParameters ?? [],
        });
    const viewers = [
      ...(options.mail && !given.smtp ? [mailSpec(place, ports)] : []),
      // Nobody looks at Temporal where none of our services runs.
      ...(temporal || options.services.length === 0 ? [] : [temporalUiSpec(place, ports, intakeUrl)]),
    ];
    const started = [
      ...(temporal ? [] : [temporalSpec(place, ports, options.disposable, intakeUrl)]),
      ...(localStore ? [localStore] : []),
      ...(options.compact ? [] : viewers),
    ].map(family.add);
    const prepare = async (): Promise<void> => {
      await Promise.all(started.map((child) => awaitReady(child, signal)));
      await hooks.prepare?.(addresses, temporal ?? temporalOf(addresses));
    };
    await Promise.all([prepare(), hooks.build?.(signal)]);
    signal.throwIfAborted();
    // With the folder's key file beside a given key, the services would encrypt with the folder's.
    const givenKey = options.serviceEnv?.PERENNIAL_MASTER_KEY || env.PERENNIAL_MASTER_KEY;
    staging = await stagingStarter(family, place, ports.staging, options.log);
    const shared = {
      ...serviceEnv(addresses, !temporal, given),
      ...consoleProxyEnv(addresses, env),
      PERENNIAL_MASTER_KEY: env.PERENNIAL_MASTER_KEY || masterKeyOf(place.dir),
      ...(givenKey ? {} : { PERENNIAL_MASTER_KEY_FILE: masterKeyFile(place.dir) }),
      AUDIT_ANCHORS: anchors,
      PERENNIAL_PRIVATE_FOLDER: place.dir,
      PERENNIAL_STAGING_STARTER: staging.url,
      AUDIT_SEALER:
        env.AUDIT_SEALER || (options.services.some(({ name }) => name === 'worker') ? 'worker' : 'intake'),
      // Sites and databases of a local stack are on this machine.
      PERENNIAL_SITE_ALLOW: env.PERENNIAL_SITE_ALLOW || 'localhost,127.0.0.1',
      PERENNIAL_DATABASE_HOSTS: env.PERENNIAL_DATABASE_HOSTS || 'public,localhost,127.0.0.1',
      // Whoever starts the stack is the demo's vendor, and their settings are their own.
      PERENNIAL_ENV_ALLOW: env.PERENNIAL_ENV_ALLOW || 'demo-vendor=*',
      ...options.serviceEnv,
    };
    // For intake alone: whoever holds it can sign cookies.
    const secret = {
      AUTH_SECRET: env.AUTH_SECRET || authSecret(place.dir),
    };
    const specs = options.services.map((s) =>
      serviceSpec(s, place, ports, s.name === 'intake' ? { ...shared, ...secret } : shared),
    );
    // `perennial promote` needs a poller on every queue, and an external Temporal may have no HTTP API.
    const canDefer = options.compact && !temporal && !env.WORKER_BUILD_ID;
    const deferred = specs.find(({ name }) => canDefer && name === 'copyWorker');
    const permanent = specs.filter((spec) => spec !== deferred);
    const running = (options.compact ? compacted(permanent, viewers) : permanent).map(family.add);
    await Promise.all(running.map((child) => awaitReady(child, signal)));
    const demo = (await unlessAborted(signal, hooks.seed?.(addresses))) ?? {};
    const hasVendor = await unlessAborted(signal, hooks.hasVendor?.(addresses.mongodb));
    // Last, so that an open migration does not slow down the start.
    if (deferred)
      stopOnDemand = runOnDemand(family, deferred, {
        isNeeded: () => hasOpenMigration(ports, addresses.namespace),
        log: options.log,
      });
    const ready = (): Ready => ({ ...addresses, ...demo, hasVendor, pids: family.pids() });
    family.onChange(() => writeReady(place.dir, ready()));
    return { ready: ready(), pids: family.pids, stop };
  } catch (error) {
    await stop();
    throw error;
  }
};
