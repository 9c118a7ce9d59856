/** Installs a program that another user must run. Root's cache is in its home folder, which only root may enter. */
import { execFile } from 'node:child_process';
import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { ensureProgram } from '../programs.ts';
import { type DaemonKey, daemonBinary } from '../setup/daemons.mjs';

const mayAllExecute = (path: string): boolean =>
  (statSync(path).mode & 0o001) !== 0 && (dirname(path) === path || mayAllExecute(dirname(path)));

const isReachable = (program: string): boolean => existsSync(program) && mayAllExecute(realpathSync(program));

/**
 * Returns the program under `root` if every user can run it there, and otherwise installs it under `shared`. A copy would
 * not work, because conda writes the installation's path into its binaries.
 */
export const ensureProgramForAll = async (key: DaemonKey, root: string, shared: string): Promise<string> => {
  const present = [root, shared].map((folder) => daemonBinary(folder, key)).find(isReachable);
  if (present) return present;
  const program = await ensureProgram(key, shared);
  // Root's umask may have made the files private.
  await promisify(execFile)('chmod', ['-R', 'a+rX', shared]);
  return program;
};
