/** Caches slow build results under `node_modules`, keyed by a hash of their sources. */
import { createHash, randomUUID } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** The SHA-256 (hex) of the names and contents of the files under `root`. The lockfile represents the dependencies. */
export const hashOfSources = async (root: string, patterns: readonly string[]): Promise<string> => {
  const hash = createHash('sha256');
  for (const file of [...new Set(globSync([...patterns, 'package-lock.json'], { cwd: root }))].sort()) {
    hash.update(`${file}\0`);
    // Thousands of small files: asynchronous reads would take several times as long.
    hash.update(readFileSync(join(root, file)));
    hash.update('\0');
  }
  return hash.digest('hex');
};

const notThere = (): undefined => undefined;

/** On a read-only file system the build runs each time, which is slower but correct. */
const unlessReadOnly = (error: unknown): void => {
  if (!(error instanceof Error && 'code' in error && ['EACCES', 'EROFS', 'EPERM'].includes(`${error.code}`)))
    throw error;
};

export type BuiltOnce = {
  root: string;
  /** The cache file's name. Only the newest version of each name is kept. */
  name: string;
  /** Glob patterns under `root` for everything that the result depends on. */
  sources: readonly string[];
  build: () => Promise<string>;
};

/**
 * Returns the cached result of `build`, or builds it. Concurrent processes are safe, because each writes a whole file.
 */
export const builtOnce = async ({ root, name, sources, build }: BuiltOnce): Promise<string> => {
  const folder = join(root, 'node_modules', '.cache', 'perennial');
  const file = `${name}-${await hashOfSources(root, sources)}`;
  const known = await readFile(join(folder, file), 'utf8').catch(notThere);
  if (known !== undefined) return known;
  const made = await build();
  const keep = async (): Promise<void> => {
    await mkdir(folder, { recursive: true });
    const aside = join(folder, randomUUID());
    await writeFile(aside, made);
    await rename(aside, join(folder, file));
    const old = (await readdir(folder)).filter((one) => one.startsWith(`${name}-`) && one !== file);
    await Promise.all(old.map((one) => rm(join(folder, one), { force: true })));
  };
  await keep().catch(unlessReadOnly);
  return made;
};
