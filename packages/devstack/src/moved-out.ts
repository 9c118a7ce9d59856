import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { StartFailure } from './process/await-ready.ts';

/** Written into the data folder by `perennial move-out`. */
export const movedOutFile = 'moved-out.json';

/** Two copies of one installation would both read its mailboxes and notify its customers. */
export const refuseIfMovedOut = (dir: string): void => {
  const file = join(dir, movedOutFile);
  if (existsSync(file))
    throw new StartFailure(
      `the data in ${dir} was moved to another installation`,
      `use that installation; to cancel the move, stop it and delete ${file}`,
    );
};
