/** Which installation an operator command works on: a local data folder, or what environment variables name. */

import { join, resolve } from 'node:path';
import {
  type Environment,
  environment,
  type RemoteTemporal,
  remoteTemporal,
  temporalOf,
} from '@perennial/devstack/env';
import type { StackDetails } from '@perennial/devstack/given';
import { findDataDir } from '@perennial/devstack/here';
import { keptSettings } from '@perennial/devstack/kept-settings';
import { masterKeyFile } from '@perennial/devstack/master-key';
import { readJson } from '@perennial/devstack/process/files';
import { type Ready, readReady } from '@perennial/devstack/ready';
import { defaultAnchors } from '@perennial/intake/env';
import { readKeyFiles } from '@perennial/store/platform/master-key/file';
import { type MasterKey, parseMasterKey } from '@perennial/store/platform/master-key/ring';
import { OperatorFailure } from './failure.ts';

export type Target = {
  /** The data folder; absent when only environment variables name the installation. */
  dir?: string;
  mongodb: string;
  masterKey: MasterKey;
  temporal?: RemoteTemporal;
  authSecret?: string;
  /** Folder of the audit anchors. */
  anchors?: string;
  intakeUrl: string;
  consoleUrl: string;
};

export type TargetOptions = { data?: string; cwd: string; env?: Environment };

/** A target of which parts may be missing. `masterKey` is a value of PERENNIAL_MASTER_KEY, not validated. */
export type Located = Omit<Target, 'mongodb' | 'masterKey'> & {
  mongodb?: string;
  masterKey?: string;
  /** What the running stack wrote about itself. */
  ready?: Ready & StackDetails;
};

/** A folder named by `data` or PERENNIAL_DATA wins. Otherwise a nearby stack is used, unless MONGODB_URI names another store. */
const dataDirOf = ({ data, cwd, env = environment }: TargetOptions): string | undefined => {
  const named = data || env.PERENNIAL_DATA;
  if (named) return resolve(cwd, named);
  const nearby = findDataDir(cwd);
  return !env.MONGODB_URI || readReady(nearby)?.mongodb === env.MONGODB_URI ? nearby : undefined;
};

/** The shell's variables, and the settings that the data folder keeps. */
export const environmentOf = (options: TargetOptions): Environment => {
  const { env = environment } = options;
  const dir = dataDirOf(options);
  return dir === undefined ? env : { ...env, ...keptSettings(dir, env) };
};

export const locateTarget = (options: TargetOptions): Located => {
  const { cwd } = options;
  const env = environmentOf(options);
  const dir = dataDirOf(options);
  const ready: Located['ready'] = dir === undefined ? undefined : readReady(dir);
  const urls = { ...ready, ...ready?.public };
  const mongodb = ready?.mongodb ?? (env.MONGODB_URI || undefined);
  const usualAnchors = dir === undefined ? mongodb && defaultAnchors(mongodb, env) : join(dir, 'anchors');
  return {
    dir,
    ready,
    mongodb,
    masterKey: env.PERENNIAL_MASTER_KEY || (dir && readKeyFiles(masterKeyFile(dir)).join(',')) || undefined,
    temporal: remoteTemporal(env) ?? (ready && temporalOf(ready)),
    authSecret:
      env.AUTH_SECRET || (dir && readJson<{ secret: string }>(join(dir, 'auth-secret.json'))?.secret),
    anchors: ready?.anchors ?? (env.AUDIT_ANCHORS ? resolve(cwd, env.AUDIT_ANCHORS) : usualAnchors),
    intakeUrl: (env.INTAKE_URL || urls.intake || 'http://localhost:4100').replace(/\/$/, ''),
    consoleUrl: (env.CONSOLE_URL || urls.console || 'http://localhost:4000').replace(/\/$/, ''),
  };
};

/** @throws OperatorFailure when the store or the master key is not known. */
export const resolveTarget = (options: TargetOptions): Target => {
  const { ready: _ready, mongodb, masterKey: key, ...rest } = locateTarget(options);
  if (!mongodb)
    throw new OperatorFailure(
      `Perennial is not running in ${rest.dir}`,
      'start it with `perennial up`, name its folder with --data, or set MONGODB_URI',
    );
  const masterKey = parseMasterKey(key);
  if (!masterKey)
    throw new OperatorFailure(
      'The master key is missing or is not 32 bytes in base64',
      'set PERENNIAL_MASTER_KEY to the key that the services use',
    );
  return { ...rest, mongodb, masterKey };
};
