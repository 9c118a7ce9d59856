/** The SHA-256 of every file that a file source reads. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { FileSource } from '@perennial/domain/delivery/migration/plan/rules';
import type { SourceFile } from '@perennial/domain/delivery/migration/reconciliation/rules';
import { openNamed, type ResolveSecret } from './resolve-connection.ts';

/** Many steps check the hashes, so they are cached until the file changes. */
const cache = new Map<string, string>();
const maxCached = 5_000;
/** File times are coarse: a file this new could change again without a new time. */
const settleMs = 2_000;

const hashFile = async (path: string): Promise<SourceFile> => {
  const { ino, size, ctimeMs } = await stat(path);
  const key = [path, ino, size, ctimeMs].join();
  const isSettled = Date.now() - ctimeMs > settleMs;
  let sha256 = cache.get(key);
  if (sha256 === undefined) {
    const hash = createHash('sha256');
    for await (const part of createReadStream(path)) hash.update(part);
    sha256 = hash.digest('hex');
    if (cache.size >= maxCached) cache.clear();
    if (isSettled) cache.set(key, sha256);
  }
  return { name: basename(path), bytes: size, sha256 };
};

const pathsOf = async ({ kind }: FileSource, given: string): Promise<string[]> => {
  if (kind === 'bacpac') return [(await (await import('./bacpac/open.ts')).locate(given)).path];
  const tables = await (await import('./files/folder.ts')).listFolder(given);
  const descriptions = (await readdir(given)).filter((name) => /^[^.].*\.columns$/.test(name));
  return [...tables.map(({ file }) => file), ...descriptions].sort().map((name) => join(given, name));
};

export const hashFiles = (source: FileSource, resolveSecret: ResolveSecret): Promise<SourceFile[]> =>
  openNamed(
    source.connection,
    (name) => resolveSecret(name, 'folder'),
    async (given) => Array.fromAsync(await pathsOf(source, given), hashFile),
  );
