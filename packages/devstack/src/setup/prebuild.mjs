/** Builds the console and the workflow bundle while the start waits for something else. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { SetupFailure } from './failure.mjs';

const builders = ['services/console/src/prebuild.ts', 'workflows/worker/src/prebuild.ts'];

export const prebuild = async (root, signal) => {
  const run = (builder) =>
    promisify(execFile)(process.execPath, [join(root, builder)], { signal }).catch((error) => {
      throw new SetupFailure(`${builder} failed`, 'fix the error shown above', error.message);
    });
  await Promise.all(builders.map(run));
};
