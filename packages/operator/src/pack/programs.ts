import { cpSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { built, ensureBuilt } from '@perennial/console/build';
import { bundleWorkflows, prebuiltBundle } from '@perennial/worker/bundle';
import { bundle } from './bundle.ts';

/** Builds all that the programs need to run from `out`. Returns the absolute paths of the modules in them. */
export const buildPrograms = async (root: string, out: string): Promise<string[]> => {
  const [{ modules }, { code }] = await Promise.all([bundle(root, out), bundleWorkflows(), ensureBuilt()]);
  cpSync(built, join(out, relative(root, built)), { recursive: true });
  writeFileSync(join(out, prebuiltBundle), code);
  // Webpack names each module by its path.
  const inWorkflows = [...code.matchAll(/"[./]*(node_modules\/[^"]+)"/g)];
  return [...modules, ...inWorkflows.map(([, path = '']) => join(root, path))];
};
