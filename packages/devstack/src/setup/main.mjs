/** Installs what is missing: packages, then the daemons that no environment variable replaces. Quiet when all is there. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { daemonBinary } from './daemons.mjs';
import { env } from './env.mjs';
import { report, SetupFailure } from './failure.mjs';
import { installProgram } from './install.mjs';
import { locked } from './lock.mjs';
import { findMongod } from './mongod.mjs';
import { installPackages } from './packages.mjs';
import { prebuild } from './prebuild.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..', '..', '..');
const only = process.argv.includes('--packages');

const installDaemons = async () => {
  if (!env.TEMPORAL_ADDRESS) await installProgram(root, 'temporal');
  if (!env.MONGODB_URI) await findMongod(root, env);
  if (process.argv.includes('--mysql')) await installProgram(root, 'mysql');
  if (process.argv.includes('--s3')) await installProgram(root, 'seaweedfs');
};

const setUp = async () => {
  if (Number(process.versions.node.split('.')[0]) < 26)
    throw new SetupFailure(`Node ${process.versions.node} is too old`, 'install Node 26 or newer');
  installPackages(root);
  if (only) return;
  // The first start's downloads leave the processor mostly idle.
  const buildsMeanwhile = process.argv.includes('--build') && !existsSync(daemonBinary(root, 'temporal'));
  await Promise.all([buildsMeanwhile && prebuild(root), installDaemons()]);
};

await locked(join(root, '.devstack', 'setup.lock'), setUp).catch(report);
