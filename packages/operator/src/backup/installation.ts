/** Access to an installation's store and data folder, whether or not its local stack is running. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { anchorsFolder } from '@perennial/devstack/anchors';
import { storeFolders, withLocalStore } from '@perennial/devstack/daemons/store';
import { environment, inherited, remoteTemporal } from '@perennial/devstack/env';
import { toolsRoot } from '@perennial/devstack/here';
import { settingsIn } from '@perennial/devstack/kept-settings';
import { randomBase, wantedPorts } from '@perennial/devstack/ports';
import { claim, holder, release } from '@perennial/devstack/process/claim';
import { redact } from '@perennial/devstack/redact';
import { type MasterKeyRing, parseMasterKey, ringOf } from '@perennial/store/platform/master-key/ring';
import { OperatorFailure } from '../failure.ts';
import { environmentOf, type Located, locateTarget, type TargetOptions } from '../target.ts';

export type RunOptions = TargetOptions & { log: (line: string) => void; signal: AbortSignal };

export type Installation = Pick<Located, 'dir' | 'anchors' | 'authSecret'> & {
  masterKey: MasterKeyRing;
  /** The data folder, unless PERENNIAL_MASTER_KEY replaces its key. */
  keyFolder?: string | undefined;
  /** Absent for the local store of a stack that is not running. */
  mongodb?: string | undefined;
  running: boolean;
  /** The names of the settings that it was given. */
  settings?: string[] | undefined;
  /** Path of the local Temporal server's database; absent with an external Temporal. */
  temporalFile?: string | undefined;
};

export const findInstallation = (options: TargetOptions): Installation => {
  const env = environmentOf(options);
  const { dir, anchors, authSecret, mongodb, masterKey: key } = locateTarget(options);
  const masterKey = parseMasterKey(key);
  if (!masterKey)
    throw new OperatorFailure(
      'The master key is missing or is not 32 bytes in base64',
      `set PERENNIAL_MASTER_KEY${dir === undefined ? '' : `, or put the key in ${join(dir, 'master-key')}`}`,
    );
  const running = dir !== undefined && holder(dir) !== undefined;
  const kind = env.MONGODB_URI ? 'external' : 'local';
  return {
    anchors: dir === undefined || running || env.AUDIT_ANCHORS ? anchors : anchorsFolder(dir, kind),
    dir,
    authSecret,
    masterKey: ringOf(masterKey),
    keyFolder: env.PERENNIAL_MASTER_KEY ? undefined : dir,
    running,
    settings: Object.keys(settingsIn(env)).sort(),
    // A stack that was killed leaves its addresses behind.
    mongodb: running ? mongodb : env.MONGODB_URI || undefined,
    temporalFile: dir === undefined || remoteTemporal(env) ? undefined : join(dir, 'temporal.db'),
  };
};

export const hasStore = ({ dir, mongodb }: Installation): boolean =>
  mongodb !== undefined || storeFolders.some((folder) => existsSync(join(dir ?? '', folder)));

export const requireStore = (installation: Installation): void => {
  if (!hasStore(installation))
    throw new OperatorFailure(
      `There is no store in ${installation.dir}`,
      'name a data folder with --data, or set MONGODB_URI',
    );
};

/** For `catch`: a failure without a remedy of its own gets this one instead of a stack trace. */
export const failedAs =
  (what: string, remedy: string) =>
  (cause: unknown): never => {
    if (!(cause instanceof Error) || 'remedy' in cause || cause.name === 'AbortError') throw cause;
    throw new OperatorFailure(`${what} failed: ${redact(cause.message)}`, remedy, { cause });
  };

/** Keeps a stopped stack from starting meanwhile, and runs its store if that is local. */
export const withStore = async <T>(
  { dir, mongodb, running }: Installation,
  { log, signal, env = environment }: RunOptions,
  work: (uri: string) => Promise<T>,
): Promise<T> => {
  if (mongodb !== undefined && (running || dir === undefined)) return work(mongodb);
  if (dir === undefined || !(await claim(dir, log)).taken)
    throw new OperatorFailure(`Another process is using ${dir}`, 'wait until it has started or finished');
  try {
    if (mongodb !== undefined) return await work(mongodb);
    const place = { root: toolsRoot(env), dir, env: inherited(env, true) };
    return await withLocalStore({ place, port: wantedPorts(await randomBase()).store, log, signal }, work);
  } finally {
    release(dir);
  }
};
