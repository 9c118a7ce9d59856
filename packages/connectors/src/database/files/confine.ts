/** Keeps a file source inside its folder, and that folder inside those that the operator allows. */
import { readdir, realpath } from 'node:fs/promises';
import { isAbsolute, join, relative, sep } from 'node:path';
import { msg } from '@perennial/messages/message';
import { setupFault } from '../source-error.ts';

const isInside = (folder: string, path: string): boolean => {
  const rest = relative(folder, path);
  return rest.split(sep)[0] !== '..' && !isAbsolute(rest);
};

/** A path that cannot be resolved counts as outside, so that a refusal does not reveal what exists. */
const resolvesInside = (folder: string, path: string): Promise<boolean> =>
  Promise.all([realpath(folder), realpath(path)]).then(
    ([realFolder, realPath]) => isInside(realFolder, realPath),
    () => false,
  );

export const requireAllowedFolder = async (folder: string, allowed: readonly string[]): Promise<void> => {
  if (folder.split(sep).includes('..')) throw setupFault(msg('source.parentInPath'));
  const matches = await Promise.all(allowed.map((root) => resolvesInside(root, folder)));
  if (!matches.includes(true)) throw setupFault(msg('source.folderNotAllowed'));
};

export const requireNoLinkOut = async (folder: string, file: string): Promise<void> => {
  if (!(await resolvesInside(folder, join(folder, file)))) throw setupFault(msg('source.linkOut', { file }));
};

/** A folder that contains one of `own` may be read, since its subfolders are not. Its links may not lead there. */
export const refuseOwnData = async (path: string, own: readonly string[]): Promise<void> => {
  // A file has no entries, and a missing folder is reported when it is opened.
  const entries = await readdir(path, { withFileTypes: true }).catch(() => []);
  const links = entries.filter((entry) => entry.isSymbolicLink()).map(({ name }) => join(path, name));
  const inside = [path, ...links].flatMap((one) => own.map((folder) => resolvesInside(folder, one)));
  if ((await Promise.all(inside)).includes(true)) throw setupFault(msg('source.ownData'));
};
