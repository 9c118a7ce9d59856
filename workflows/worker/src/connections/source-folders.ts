/** The folders of the worker's machine from which migrations may read files. */
import { join } from 'node:path';
import { refuseOwnData, requireAllowedFolder } from '@perennial/connectors/database/files/confine';
import { parseVendorList, type VendorEntry } from './vendor-list.ts';

/** `/srv/exports, acme-vendor=/srv/acme`. @throws Error naming the entry that cannot be read. */
export const parseSourceFolders = (text: string): VendorEntry[] =>
  parseVendorList(text, (path) =>
    path.startsWith('/') ? undefined : `${path} must be an absolute path, or tenant=PATH`,
  );

/** `own` are the folders with Perennial's data, which no setting opens. */
export type FolderRules = { allowed: readonly VendorEntry[]; own: readonly string[] };

/** An entry without a vendor gives each vendor only the subfolder with its id. */
const foldersFor = (entries: readonly VendorEntry[], tenant: string): string[] =>
  entries.flatMap(({ tenant: owner, value }) => {
    if (owner === undefined) return join(value, tenant);
    return owner === tenant ? value : [];
  });

export const checkSourcePath = async (path: string, tenant: string, rules: FolderRules): Promise<string> => {
  await requireAllowedFolder(path, foldersFor(rules.allowed, tenant));
  await refuseOwnData(path, rules.own);
  return path;
};
