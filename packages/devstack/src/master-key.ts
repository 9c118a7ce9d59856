/** The key that tenants' keys and secrets are wrapped with: made once per data folder, and kept with it. */
import { randomBytes } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readKeyFiles } from '@perennial/store/platform/master-key/file';

export const masterKeyFile = (dir: string): string => join(dir, 'master-key');

/** As a value of PERENNIAL_MASTER_KEY. Without the file, the folder's encrypted data can never be read again. */
export const masterKeyOf = (dir: string): string => {
  const file = masterKeyFile(dir);
  if (!existsSync(file)) writeFileSync(file, randomBytes(32).toString('base64'), { mode: 0o600, flag: 'wx' });
  return readKeyFiles(file).join(',');
};
