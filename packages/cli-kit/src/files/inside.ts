/** Finds a file that imported data names. Such data must not make an import upload anything outside its folder. */
import { realpath, stat } from 'node:fs/promises';
import { isAbsolute, relative, resolve, sep } from 'node:path';

export const maxFileBytes = 25 * 1024 * 1024;

export type Located = { file: string } | { fault: 'fileOutside' | 'fileMissing' | 'fileTooLarge' };

const isInside = (file: string, root: string): boolean =>
  !isAbsolute(relative(root, file)) && relative(root, file).split(sep)[0] !== '..';

/** Follows symbolic links, and takes Windows' separators. @throws Error if the path cannot be examined. */
export const locateInside = async (folder: string, path: string): Promise<Located> => {
  const named = resolve(folder, path.replaceAll('\\', '/'));
  if (!isInside(named, folder)) return { fault: 'fileOutside' };
  try {
    const file = await realpath(named);
    if (!isInside(file, await realpath(folder))) return { fault: 'fileOutside' };
    const found = await stat(file);
    if (!found.isFile()) return { fault: 'fileMissing' };
    return found.size > maxFileBytes ? { fault: 'fileTooLarge' } : { file };
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return { fault: 'fileMissing' };
    throw error;
  }
};
