/** What `--fresh` does with a folder's data. */

import { copyFileSync, existsSync, mkdtempSync, readdirSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import { tourFile } from '@perennial/domain/platform/demo/rules';
import { anchorsFolder } from './anchors.ts';
import { stagingFolder } from './daemons/staging.ts';
import { storeFolders } from './daemons/store.ts';
import { runsFolder } from './demo/tour.ts';
import { movedOutFile } from './moved-out.ts';

const data = [
  'ports.json',
  ...storeFolders,
  stagingFolder,
  'temporal.db',
  'temporal.db-shm',
  'temporal.db-wal',
  'mail',
  'log',
  'demo.json',
  runsFolder,
  tourFile,
  movedOutFile,
  'mail-gateway.json',
];

/** Moves the data to a new data folder and returns that, if there is any data. An external store keeps its anchors. */
export const setDataAside = (dir: string): string | undefined => {
  const anchors = basename(anchorsFolder(dir, 'local'));
  const present = [...data, anchors].filter((name) => existsSync(join(dir, name)));
  if (present.length === 0) return undefined;
  const to = mkdtempSync(join(dir, `replaced-${new Date().toISOString().slice(0, 10)}-`));
  // The data is unreadable without its keys, which may be rotated later.
  for (const name of readdirSync(dir).filter((one) => /^(master-key|auth-secret)/.test(one)))
    copyFileSync(join(dir, name), join(to, name));
  for (const name of present) renameSync(join(dir, name), join(to, name === anchors ? 'anchors' : name));
  return to;
};
