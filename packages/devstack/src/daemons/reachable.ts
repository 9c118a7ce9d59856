/** Lets another user run a downloaded program. Root's cache is in its home folder, which only root may enter. */
import { randomUUID } from 'node:crypto';
import { existsSync, realpathSync, statSync } from 'node:fs';
import { chmod, cp, mkdir, rename, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';

const mayAllEnter = (path: string): boolean =>
  (statSync(path).mode & 0o001) !== 0 && (dirname(path) === path || mayAllEnter(dirname(path)));

/** `program` is in the `bin` folder of its installation, which is copied into `shared` if other users cannot reach it. */
export const reachableByAll = async (program: string, shared: string): Promise<string> => {
  const installation = dirname(dirname(program));
  if (mayAllEnter(dirname(realpathSync(installation)))) return program;
  const copy = join(shared, basename(installation));
  if (!existsSync(copy)) {
    await mkdir(shared, { recursive: true });
    await chmod(shared, 0o755);
    const part = `${copy}.${randomUUID()}`;
    try {
      await cp(installation, part, { recursive: true, verbatimSymlinks: true });
      await chmod(part, 0o755);
      // Another installation may have made the same copy meanwhile.
      if (!existsSync(copy)) await rename(part, copy);
    } finally {
      await rm(part, { recursive: true, force: true });
    }
  }
  return join(copy, 'bin', basename(program));
};
