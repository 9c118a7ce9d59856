/** `perennial rotate-keys`. A data folder gets a new master key; any other installation brings it in PERENNIAL_MASTER_KEY. */

import { masterKeyFile } from '@perennial/devstack/master-key';
import {
  type KeyKind,
  type KeyRotation,
  rotateStoreKeys,
} from '@perennial/store/platform/master-key/rotate-keys';
import {
  failedAs,
  findInstallation,
  type RunOptions,
  requireStore,
  withStore,
} from '../backup/installation.ts';
import { environmentOf } from '../target.ts';
import { operatorScope } from '../vendor/with-store.ts';
import { createNextKey, promoteNextKey, retiredKeyFile } from './key-files.ts';

export type RotateOptions = RunOptions & { reason: string; only?: KeyKind | undefined };

export type RotateResult = KeyRotation & {
  /** Where a data folder has its new and its old master key. */
  files?: { current: string; retired: string };
};

export const rotateKeys = async (options: RotateOptions): Promise<RotateResult> => {
  const { reason, only, log, signal } = options;
  const env = environmentOf(options);
  const installation = findInstallation(options);
  requireStore(installation);
  const dir = only === 'signing' ? undefined : installation.keyFolder;
  const anchors = { folder: installation.anchors, uri: env.AUDIT_ANCHORS_URI };
  return withStore(installation, options, async (uri): Promise<RotateResult> => {
    if (dir !== undefined) createNextKey(dir);
    const ring = findInstallation(options).masterKey;
    const result = await rotateStoreKeys(uri, {
      ring,
      anchors,
      by: operatorScope(''),
      reason,
      only,
      log,
      signal,
    });
    if (dir === undefined || !result.masterKey) return result;
    log('Replacing the key file');
    promoteNextKey(dir, ring.active);
    return {
      ...result,
      files: { current: masterKeyFile(dir), retired: retiredKeyFile(dir, result.masterKey.retired) },
    };
  }).catch(
    failedAs('The rotation', 'fix the cause and run this command again; it continues where it stopped'),
  );
};
