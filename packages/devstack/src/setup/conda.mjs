import { join } from 'node:path';
import { env } from './env.mjs';
import { SetupFailure } from './failure.mjs';
import { pip, setupFile } from './pip.mjs';
import { run } from './run.mjs';

/** Installs a conda-forge package in `into`, to be moved to `final`. Uses conda's library, so users need no conda. */
export const installConda = (pin, { machine, scratch, into, final }) => {
  const library = join(scratch, 'rattler');
  const installer = pip('install', 'rattler.requirements.txt', ['--target', library]);
  if (!installer.ok)
    throw new SetupFailure(
      `${pin.name} cannot be installed on ${machine}: py-rattler could not be downloaded`,
      `check the network and that python3 is 3.15 or newer, or ${pin.remedy}`,
      installer.output,
    );
  const hash = pin.conda.sha256[machine];
  const spec = `${pin.conda.name}==${pin.version}${hash ? `[sha256=${hash}]` : ''}`;
  const channel = env.PERENNIAL_CONDA_MIRROR || 'conda-forge';
  const args = [setupFile('conda-install.py'), library, into, final, join(scratch, 'cache'), channel];
  const others = (pin.conda.with ?? []).map((name) => `${name}==${pin.version}`);
  const installed = run('python3', [...args, spec, ...others]);
  if (!installed.ok)
    throw new SetupFailure(
      `no build of ${pin.name} ${pin.version} for ${machine} could be installed from conda-forge`,
      `check the network and free disk space and run again, set PERENNIAL_CONDA_MIRROR to a mirror that you can reach, or ${pin.remedy}`,
      installed.output,
    );
};
