import { existsSync, renameSync, rmSync } from 'node:fs';
import { appendFile, open, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { masterKeyFile } from '@perennial/devstack/master-key';
import { writeJson } from '@perennial/devstack/process/files';
import { fileAnchors, memoryAnchors } from '@perennial/store/platform/audit/anchors';
import { sharedAnchors } from '@perennial/store/platform/audit/shared-anchors';
import { recordBackup } from '@perennial/store/platform/backup/last-backup';
import type { RestoreReport } from '@perennial/store/platform/backup/prepare';
import { restoreStore } from '@perennial/store/platform/backup/restore';
import type { Chunk } from '@perennial/store/platform/backup/stage';
import { signingKeyCopies } from '@perennial/store/platform/master-key/copies';
import { type MasterKeyRing, masterKeyId } from '@perennial/store/platform/master-key/ring';
import { OperatorFailure } from '../failure.ts';
import { installKeys, unusedNewKey, withRetiredKeys } from '../keys/key-files.ts';
import { environmentOf } from '../target.ts';
import { type FileName, type Manifest, readArchive } from './archive.ts';
import type { BackupResult } from './backup.ts';
import { failedAs, findInstallation, hasStore, type Installation, withStore } from './installation.ts';
import { type CopyOptions, saveReplaced } from './save-replaced.ts';
import { replaceTemporal } from './temporal-file.ts';

export type RestoreOptions = CopyOptions & {
  /** Whether to save the replaced store. Default true. */
  copy?: boolean | undefined;
  /** Leave the local Temporal server's newer state in place, for `reconcile` to recover from. */
  keepTemporal?: boolean | undefined;
  /** Asked before an existing store is replaced; throws to cancel. */
  confirm?: ((takenAt: string) => Promise<void>) | undefined;
};

export type RestoreResult = RestoreReport & {
  takenAt: string;
  documents: number;
  temporal: 'restored' | 'kept';
  warnings: string[];
  /** The settings that the backed-up installation had, and this one lacks. */
  missingSettings: string[];
  /** The backup of the replaced store. Absent if that was empty, unreadable or not wanted. */
  copy?: BackupResult | undefined;
};

const fileNames: readonly FileName[] = ['temporal.db', 'demo.json'];

/** What the next start needs to read the restored store. */
const writeSecrets = (dir: string, masterKey: MasterKeyRing, { authSecret, keyInFolder }: Manifest): void => {
  if (keyInFolder || existsSync(masterKeyFile(dir))) installKeys(dir, masterKey);
  if (authSecret !== undefined) writeJson(join(dir, 'auth-secret.json'), { secret: authSecret });
};

const restoreInto = async (
  { dir, masterKey, anchors, temporalFile }: Installation,
  uri: string,
  { manifest, frames }: { manifest: Manifest; frames: ReturnType<typeof readArchive> },
  options: RestoreOptions,
  saveStore: () => Promise<void>,
) => {
  const { keepTemporal, signal } = options;
  const env = environmentOf(options);
  const stagedPath = (name: FileName): string => join(dir ?? '', `${name}.restoring`);
  const wanted = fileNames.filter(
    (name) => dir !== undefined && (name !== 'temporal.db' || (temporalFile !== undefined && !keepTemporal)),
  );
  const discard = (): void => {
    if (dir !== undefined) for (const name of fileNames) rmSync(stagedPath(name), { force: true });
  };
  const staged = new Set<FileName>();
  async function* chunks(): AsyncGenerator<Chunk> {
    for await (const { frame, payload } of frames) {
      signal.throwIfAborted();
      if (frame.type === 'documents') yield { collection: frame.collection, bson: payload };
      if (frame.type !== 'file' || !wanted.includes(frame.name)) continue;
      await appendFile(stagedPath(frame.name), payload, { mode: 0o600, flush: true });
      staged.add(frame.name);
    }
  }
  const folder = anchors === undefined ? memoryAnchors() : fileAnchors(anchors);
  const shared = env.AUDIT_ANCHORS_URI ? sharedAnchors(env.AUDIT_ANCHORS_URI, uri, folder) : undefined;
  discard();
  try {
    const report = await restoreStore({
      uri,
      masterKey,
      manifest: manifest.store,
      chunks: chunks(),
      signingKeys: await signingKeyCopies({ folder: anchors, uri: env.AUDIT_ANCHORS_URI }),
      anchorOf: (shared ?? folder).newest,
      saveReplaced: saveStore,
      beforeCommit: async () => {
        signal.throwIfAborted();
        if (dir !== undefined) writeSecrets(dir, masterKey, manifest);
      },
      // In this order, a kill in between leaves Temporal newer than the store, which loses nothing.
      afterCommit: async () => {
        if (temporalFile && staged.has('temporal.db'))
          replaceTemporal(stagedPath('temporal.db'), temporalFile);
        if (staged.has('demo.json')) renameSync(stagedPath('demo.json'), join(dir ?? '', 'demo.json'));
      },
    });
    return { ...report, temporal: staged.has('temporal.db') ? ('restored' as const) : ('kept' as const) };
  } finally {
    await shared?.close();
    discard();
  }
};

/** Never writes to the audit anchors. */
export const restore = async (options: RestoreOptions): Promise<RestoreResult> => {
  const path = resolve(options.cwd, options.file);
  if (!existsSync(path) || !(await stat(path)).isFile())
    throw new OperatorFailure(`There is no file ${path}`, 'name a file written by `perennial backup`');
  const installation = withRetiredKeys(findInstallation(options));
  const { dir, running, masterKey, authSecret } = installation;
  if (running)
    throw new OperatorFailure(`Perennial is running in ${dir}`, 'stop it with `perennial down` first');
  await using file = await open(path);
  const warnings: string[] = [];
  const warn = (text: string): void => void warnings.push(text);
  const frames = readArchive(file, path, masterKey, (count) =>
    warn(
      `The backup is incomplete. Attachments that it lacks: ${count}. Those that are still in the bucket stay readable; \`perennial storage verify\` lists the others.`,
    ),
  );
  const manifest = (await frames.next()).value?.frame;
  if (manifest?.type !== 'manifest')
    throw new OperatorFailure(`${path} has no manifest`, 'use another backup');
  const takenAt = new Date(manifest.store.takenAt).toISOString();
  if (hasStore(installation)) await options.confirm?.(takenAt);
  let copy: BackupResult | undefined;
  const report = await withStore(installation, options, async (uri) => {
    const restored = await restoreInto(installation, uri, { manifest, frames }, options, async () => {
      if (options.copy === false) warn('The replaced store was not saved (--no-copy).');
      else copy = await saveReplaced(installation, uri, options, warn);
    });
    // A backup's time is recorded after it is written, so the backup itself lacks it.
    await recordBackup(uri, manifest.store.takenAt).catch((error: unknown) =>
      warn(`Failed to record the backup's time, so doctor will not report it: ${error}`),
    );
    return restored;
  }).catch(
    failedAs(
      'The restore',
      'fix the cause and try again; a restore replaces the store completely or not at all',
    ),
  );
  const secretInUse = dir === undefined ? authSecret : findInstallation(options).authSecret;
  if (secretInUse && manifest.authSecret && secretInUse !== manifest.authSecret)
    warn(
      'AUTH_SECRET differs from the one in use at the backup. Authenticator codes work only with the original.',
    );
  if (unusedNewKey(masterKey) || masterKey.previous)
    warn(
      `The restored store needs the earlier master key ${masterKeyId(masterKey.previous ?? masterKey.active)}. Keep both keys until you have run \`perennial rotate-keys\`.`,
    );
  // A data folder gets AUTH_SECRET from the backup.
  const present = [...(installation.settings ?? []), ...(secretInUse ? ['AUTH_SECRET'] : [])];
  const missingSettings = manifest.settings?.filter((name) => !present.includes(name)) ?? [];
  return { takenAt, ...report, copy, warnings, missingSettings };
};
