import { createReadStream, existsSync } from 'node:fs';
import { mkdir, open, rename, rm, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { type DumpResult, dumpStore } from '@perennial/store/platform/backup/dump';
import { recordBackup } from '@perennial/store/platform/backup/last-backup';
import { activeMasterKey } from '@perennial/store/platform/backup/master-key';
import { OperatorFailure } from '../failure.ts';
import { type ArchiveWriter, type FileName, writeArchive } from './archive.ts';
import {
  failedAs,
  findInstallation,
  type Installation,
  type RunOptions,
  requireStore,
  withStore,
} from './installation.ts';
import { copyTemporal } from './temporal-file.ts';

export type BackupResult = DumpResult & {
  file: string;
  takenAt: string;
  temporal: boolean;
  bytes: number;
  /** It lacks the attachments in `damaged`. */
  incomplete: boolean;
};

const addFile = async (archive: ArchiveWriter, name: FileName, path: string): Promise<void> => {
  for await (const bytes of createReadStream(path, { highWaterMark: 2 << 20 }))
    await archive.add({ type: 'file', name }, bytes);
};

/** A folder gets a file named after the time. */
export const pathFor = async (
  given: string | undefined,
  cwd: string,
  prefix = 'perennial',
): Promise<string> => {
  const path = resolve(cwd, given ?? '.');
  const isFolder = given?.endsWith('/') || (existsSync(path) && (await stat(path)).isDirectory());
  const time = new Date().toISOString().replace(/[-:]|\.\d+/g, '');
  const file = isFolder ? join(path, `${prefix}-${time}.backup`) : path;
  if (existsSync(file))
    throw new OperatorFailure(`${file} already exists`, 'name another file, or delete it first');
  return file;
};

type Writing = { signal: AbortSignal; anyFormat?: boolean };

export const writeBackup = async (
  { dir, masterKey, authSecret, temporalFile, settings }: Installation,
  uri: string,
  { draft, signal, anyFormat }: Writing & { draft: string },
): Promise<Omit<BackupResult, 'file'>> => {
  await using file = await open(join(draft, 'backup'), 'wx', 0o600);
  const archive = await writeArchive(file, await activeMasterKey(uri, masterKey));
  const inFolder = (name: string): boolean => dir !== undefined && existsSync(join(dir, name));
  let takenAt = '';
  const dumped = await dumpStore(
    { uri, masterKey, anyFormat },
    {
      manifest: (store) => {
        takenAt = new Date(store.takenAt).toISOString();
        return archive.add({
          type: 'manifest',
          store,
          authSecret,
          settings,
          keyInFolder: inFolder('master-key'),
        });
      },
      documents: (collection, bson) => {
        signal.throwIfAborted();
        return archive.add({ type: 'documents', collection }, bson);
      },
    },
  );
  // After the store: a workflow that is ahead of the store catches it up, while one that is behind would contradict it.
  const temporal = temporalFile !== undefined && existsSync(temporalFile);
  if (temporal) {
    await copyTemporal(temporalFile, join(draft, 'temporal.db'));
    await addFile(archive, 'temporal.db', join(draft, 'temporal.db'));
  }
  if (inFolder('demo.json')) await addFile(archive, 'demo.json', join(dir ?? '', 'demo.json'));
  await archive.end(dumped.damaged.length);
  return {
    takenAt,
    ...dumped,
    incomplete: dumped.damaged.length > 0,
    temporal,
    bytes: (await file.stat()).size,
  };
};

/** The file appears under its name only when it is fully written. */
export const writeBackupFile = async (
  installation: Installation,
  uri: string,
  file: string,
  writing: Writing,
): Promise<BackupResult> => {
  const draft = `${file}.partial-${process.pid}`;
  await mkdir(draft, { recursive: true, mode: 0o700 }).catch(
    failedAs('The backup', 'name a file in a writable folder'),
  );
  try {
    const result = await writeBackup(installation, uri, { ...writing, draft });
    await rename(join(draft, 'backup'), file);
    return { file, ...result };
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
};

export const backup = async (options: RunOptions & { file?: string | undefined }): Promise<BackupResult> => {
  const installation = findInstallation(options);
  requireStore(installation);
  const file = await pathFor(options.file, options.cwd);
  return withStore(installation, options, async (uri) => {
    const result = await writeBackupFile(installation, uri, file, { signal: options.signal });
    if (result.unreachable > 0) return result;
    // An account that may only read can still take a backup.
    await recordBackup(uri, Date.parse(result.takenAt)).catch((error: unknown) =>
      options.log(`Failed to record the backup's time, so doctor will not report it: ${error}`),
    );
    return result;
  }).catch(failedAs('The backup', 'fix the cause and try again; no backup was written'));
};
