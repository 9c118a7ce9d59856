/** Lists and reads the files of a folder of articles. Paths are relative to it, with forward slashes. */
import { readdir, readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { failure } from '@perennial/cli-kit/failure';
import { locateInside } from '@perennial/cli-kit/files/inside';
import { t } from './messages.ts';

/** Hidden files, Word's lock files and what operating systems leave behind. */
const litter = /^(\.|~\$)|^(__MACOSX|node_modules|Thumbs\.db|desktop\.ini)$/i;

export const listFiles = async (
  root: string,
  onUnreadable: (path: string, error: unknown) => void,
  dir = '',
): Promise<string[]> => {
  const files: string[] = [];
  try {
    for (const entry of await readdir(join(root, dir), { withFileTypes: true })) {
      if (litter.test(entry.name)) continue;
      const path = posix.join(dir, entry.name);
      files.push(...(entry.isDirectory() ? await listFiles(root, onUnreadable, path) : [path]));
    }
  } catch (error) {
    onUnreadable(dir, error);
  }
  return files.sort(new Intl.Collator('zh', { numeric: true }).compare);
};

export const readInside = async (root: string, path: string): Promise<Buffer<ArrayBuffer>> => {
  const found = await locateInside(root, path);
  if ('fault' in found) throw failure(t(`article.${found.fault}`));
  return readFile(found.file);
};
