import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { env } from './env.mjs';
import { SetupFailure } from './failure.mjs';
import { run } from './run.mjs';

/** A file that ships beside the set-up scripts. */
export const setupFile = (name) => join(dirname(fileURLToPath(import.meta.url)), name);

/** Runs pip on a requirements file whose packages are all pinned by hash. */
export const pip = (command, requirements, args) =>
  run(
    'python3',
    [
      '-m',
      'pip',
      command,
      '--no-deps',
      '--require-hashes',
      '--only-binary=:all:',
      '--quiet',
      ...args,
      '-r',
      setupFile(requirements),
    ],
    { env: { ...env, PIP_DISABLE_PIP_VERSION_CHECK: '1', PIP_NO_INPUT: '1' } },
  );

export const requirePip = (pin) => {
  const version = run('python3', ['-m', 'pip', '--version']);
  if (version.ok) return;
  const lacks = version.missing ? 'python3 is not installed' : 'python3 has no pip';
  throw new SetupFailure(
    `${pin.name} cannot be downloaded: ${lacks}`,
    `install Python 3.15 or newer with pip, or ${pin.remedy}`,
    version.missing ? '' : version.output,
  );
};
