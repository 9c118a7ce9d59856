/** Prepares what the journeys share on disk, before several of them start at once. */
import { cpSync, existsSync, globSync, mkdirSync, mkdtempSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBuilt } from '@perennial/console/build';
import { dirOf, rootOf } from '@perennial/devstack/here';
import { buildPrograms } from '@perennial/operator/pack/programs';
import { hashOfSources } from '@perennial/service-kit/built-once';
import { useBundledPrograms } from '@perennial/testkit/env';
import { bundleWorkflows } from '@perennial/worker/bundle';
import chromium from '@sparticuz/chromium';
import type { TestProject } from 'vitest/node';

const root = rootOf();
const sources = [
  '{packages,services,workflows,deploy}/*/src/**/!(*.test|*.history).*',
  'packages/cli/examples/*',
  'package.json',
];
/** Longer than any run that might still use an older build. */
const keptForMs = 3 * 3_600_000;

/** Returns a folder with the programs of the present sources, laid out as the installed package. */
const ensurePrograms = async (): Promise<string> => {
  const builds = join(dirOf(root), 'programs');
  const folder = join(builds, await hashOfSources(root, sources));
  if (existsSync(folder)) return folder;
  for (const old of globSync(join(builds, '*')))
    if (statSync(old).mtimeMs < Date.now() - keptForMs) rmSync(old, { recursive: true, force: true });
  mkdirSync(builds, { recursive: true });
  const partial = mkdtempSync(`${folder}-`);
  await buildPrograms(root, join(partial, 'dist'));
  cpSync(join(root, 'package.json'), join(partial, 'package.json'));
  // A concurrent run may have built the same.
  if (!existsSync(folder)) renameSync(partial, folder);
  return folder;
};

export default async function setup({ vitest }: TestProject): Promise<void> {
  // Chromium is unpacked in place, so a second process could start a partly written file.
  await Promise.all([chromium.executablePath(), ensureBuilt(), bundleWorkflows()]);
  // The soak run keeps the sources under test, which a checkout runs.
  if (vitest.config.mode !== 'soak') useBundledPrograms(join(await ensurePrograms(), 'dist'));
}
