/** Saves the store that a restore is about to replace, as an ordinary backup. */
import { randomBytes } from 'node:crypto';
import { access, constants } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { redact } from '@perennial/devstack/redact';
import { OperatorFailure } from '../failure.ts';
import { type BackupResult, pathFor, writeBackupFile } from './backup.ts';
import type { Installation, RunOptions } from './installation.ts';

export type CopyOptions = RunOptions & {
  /** The backup to restore. */
  file: string;
  /** A file or folder for the copy of the replaced store. */
  copyTo?: string | undefined;
};

/** The backup may be on a read-only medium. */
const defaultFolder = async ({ dir }: Installation, { file, cwd }: CopyOptions): Promise<string> => {
  const beside = dirname(resolve(cwd, file));
  return access(beside, constants.W_OK).then(
    () => beside,
    () => dir ?? cwd,
  );
};

/** SQLite's codes for a damaged file, and for one that is no database. */
const isTemporalDamaged = (error: Error): boolean =>
  'errcode' in error && (error.errcode === 11 || error.errcode === 26);

const isStoreUnreadable = ({ name }: Error): boolean => name === 'MongoServerError' || name === 'BSONError';

/**
 * Returns undefined, with a warning, if the store cannot be read twice in a row: that is what restores are for.
 * @throws OperatorFailure for any other failure, such as a full disk.
 */
export const saveReplaced = async (
  installation: Installation,
  uri: string,
  options: CopyOptions,
  warn: (text: string) => void,
): Promise<BackupResult | undefined> => {
  const { copyTo = await defaultFolder(installation, options), cwd, signal, log } = options;
  // Restores of several installations may share a folder and a second.
  const file = await pathFor(copyTo, cwd, `replaced-${randomBytes(2).toString('hex')}`);
  const save = async (source: Installation, isRetry: boolean): Promise<BackupResult | undefined> => {
    try {
      return await writeBackupFile(source, uri, file, { signal, anyFormat: true });
    } catch (cause) {
      if (!(cause instanceof Error) || signal.aborted) throw cause;
      const why = redact(cause.message);
      if (isTemporalDamaged(cause)) {
        warn(`The copy of the replaced store lacks Temporal, whose database is damaged: ${why}`);
        return save({ ...source, temporalFile: undefined }, isRetry);
      }
      if (!isStoreUnreadable(cause))
        throw new OperatorFailure(
          `Nothing was replaced, because the current store could not be saved. ${why}`,
          'name another place with --copy-to, or give up the current store with --no-copy',
          { cause },
        );
      if (!isRetry) return save(source, true);
      warn(`The replaced store could not be read, so there is no copy of it: ${why}`);
      return undefined;
    }
  };
  log(`Saving the current store to ${file}`);
  return save(installation, false);
};
