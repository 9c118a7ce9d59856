/**
 * Moves a data folder of format 1 from the former embedded store to MongoDB. The copy is built in a scratch folder
 * and takes effect with one rename after it was verified, so a kill at any moment only means starting over.
 */
import { existsSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CopyReport } from '@perennial/store/platform/local/copy';
import { mongodSpec } from '../daemons/mongod.ts';
import type { Place } from '../place.ts';
import { randomBase } from '../ports.ts';
import { StartFailure } from '../process/await-ready.ts';
import { writeJson } from '../process/files.ts';
import { withChildren } from '../process/with-children.ts';
import { localStoreUri } from '../ready.ts';
import { formerStoreSpec } from './former-store.ts';

export const storeFolder = 'mongodb';
const [formerFolder, scratchFolder, keptFolder] = ['store', 'mongodb.part', 'store.format-1'];
export const carryOverFolders: readonly string[] = [formerFolder, scratchFolder, keptFolder];
const reportFile = 'carried-over.json';

type Options = { place: Place; port: number; log: (line: string) => void; signal: AbortSignal };

/** Never creates a key: only the one that sealed the audit log can verify it. */
const masterKeyOf = ({ dir, env }: Place): Buffer => {
  const file = join(dir, 'master-key');
  const text = env.PERENNIAL_MASTER_KEY || (existsSync(file) ? readFileSync(file, 'utf8').trim() : '');
  return Buffer.from(text, 'base64');
};

const copy = async ({ place, port, signal }: Options): Promise<CopyReport> => {
  const { copyStore } = await import('@perennial/store/platform/local/copy');
  const scratch = join(place.dir, scratchFolder);
  rmSync(scratch, { recursive: true, force: true });
  const formerPort = await randomBase();
  const servers = [
    await mongodSpec({ place, folder: scratchFolder, port, parameters: ['ttlMonitorEnabled=false'] }),
    await formerStoreSpec(place, { path: join(place.dir, formerFolder), scratch, port: formerPort }),
  ];
  const [from, to] = [localStoreUri(formerPort), localStoreUri(port)];
  return withChildren(place.dir, servers, signal, () =>
    copyStore({ from, to, masterKey: masterKeyOf(place), signal }),
  );
};

/** Does nothing unless the data folder holds a store of format 1. @throws StartFailure, leaving that store as it was. */
export const carryOver = async (options: Options): Promise<void> => {
  const { place, log, signal } = options;
  const path = (name: string): string => join(place.dir, name);
  if (!statSync(path(formerFolder), { throwIfNoEntry: false })?.isDirectory()) return;
  if (!existsSync(path(storeFolder))) {
    log('Moving the data of the former embedded store to MongoDB');
    const report = await copy(options).catch((error: unknown) => {
      signal.throwIfAborted();
      throw new StartFailure(
        `the data in ${path(formerFolder)} could not be moved to MongoDB, and is unchanged`,
        'fix the cause and start again',
        error instanceof StartFailure ? `${error.message}\n${error.detail}` : `${error}`,
      );
    });
    writeJson(join(path(scratchFolder), reportFile), report);
    renameSync(path(scratchFolder), path(storeFolder));
    log(`Moved and compared ${report.documents} documents; verified ${report.auditEvents} audit events`);
    for (const warning of report.warnings) log(`Warning: ${warning}`);
  } else if (!existsSync(join(path(storeFolder), reportFile)))
    throw new StartFailure(
      `${place.dir} holds two unrelated stores, ./${formerFolder} (format 1) and ./${storeFolder}`,
      'move the one that you do not want out of the folder, and start again',
    );
  renameSync(path(formerFolder), path(keptFolder));
  // A file in the folder's place stops the previous release, which would start on an empty store and reuse numbers.
  writeFileSync(path(formerFolder), `The data has moved to ./${storeFolder} and needs a newer Perennial.\n`);
  log(`${path(keptFolder)} is no longer used. Delete it when you are satisfied: erasures do not reach it.`);
};
