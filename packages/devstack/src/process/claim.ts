import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { readJson, removeFile, writeJson } from './files.ts';
import { type Identity, identify, isRunning } from './identity.ts';
import { endOrphans } from './registry.ts';

const fileOf = (dir: string) => join(dir, 'supervisor.lock');

/** The supervisor that runs on this data folder, if one does. */
export const holder = (dir: string): Identity | undefined => {
  const id = readJson<Identity>(fileOf(dir));
  return id && isRunning(id) ? id : undefined;
};

/**
 * Makes this process the one supervisor of the folder, after ending what a killed predecessor left behind.
 * Returns the other supervisor when there is one.
 */
export const claim = async (
  dir: string,
  log: (line: string) => void,
): Promise<{ taken: true } | { taken: false; by: Identity }> => {
  const me = identify(process.pid);
  if (!me) throw new Error('failed to find this process in the process table');
  mkdirSync(dir, { recursive: true });
  const { lock } = await import('proper-lockfile');
  // Two starts may find the same dead holder. The wait outlasts the 10 s after which a killed start's lock is stale.
  const unlock = await lock(fileOf(dir), {
    realpath: false,
    retries: { retries: 150, factor: 1, minTimeout: 100 },
  });
  try {
    const other = holder(dir);
    if (other && other.pid !== me.pid) return { taken: false, by: other };
    writeJson(fileOf(dir), me);
  } finally {
    await unlock();
  }
  const ended = await endOrphans(dir, 5_000);
  if (ended.length > 0) log(`stopped the processes left over from an earlier run: ${ended.join(', ')}`);
  return { taken: true };
};

export const release = (dir: string): void => removeFile(fileOf(dir));
