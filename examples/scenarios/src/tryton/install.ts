/** Installs the pinned Tryton releases from PyPI, and builds the sites' first data. Both are cached in `.devstack`. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { say } from '@perennial/legacy-erp/demo/program';
import type { Server } from './database.ts';
import { exampleFile, run } from './run.ts';

export const oldVersion = '7.0.59';
export const newVersion = '7.4.25';
export const adminPassword = 'tryton-demo-password';

const cache = join(rootOf(), '.devstack', 'tryton');
export const releases = join(cache, 'releases');

const requirementsOf = (version: string): string =>
  exampleFile(`requirements-${version.replace(/\.\d+$/, '')}.txt`);

/** Builds the folder again if it is incomplete, has moved, or was built from other files. */
const cached = async (
  folder: string,
  sources: readonly string[],
  build: () => Promise<void>,
): Promise<void> => {
  const hash = createHash('sha256').update(folder);
  for (const source of sources) hash.update(readFileSync(source));
  const stamp = join(folder, `built-${hash.digest('hex').slice(0, 16)}`);
  if (existsSync(stamp)) return;
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  await build();
  await writeFile(stamp, '');
};

const requirePython =
  'import sys; sys.version_info >= (3, 11) or sys.exit("This demo needs Python 3.11 or newer.")';

export const installTryton = (version: string): Promise<void> => {
  const folder = join(releases, version);
  return cached(folder, [requirementsOf(version)], async () => {
    say(`installing Tryton ${version} from PyPI (first run only)`);
    await run('python3', ['-c', requirePython]);
    // Debian's Python cannot put pip into a virtual environment without another package.
    await run('python3', ['-m', 'venv', '--without-pip', folder]);
    const pip = ['-m', 'pip', '--python', join(folder, 'bin', 'python')];
    await run('python3', [...pip, 'install', '--quiet', '--no-deps', '-r', requirementsOf(version)]);
  });
};

/** Runs Tryton's installer on an empty database. Returns the settings with which its other programs find it. */
export const initialise = async (
  url: string,
  folder: string,
  ...modules: string[]
): Promise<Record<string, string>> => {
  const env = {
    TRYTOND_DATABASE__URI: url,
    TRYTOND_DATABASE__PATH: folder,
    TRYTONPASSFILE: join(folder, 'password'),
  };
  await writeFile(env.TRYTONPASSFILE, adminPassword);
  const args = [
    '-d',
    basename(url),
    '-u',
    ...modules,
    '--activate-dependencies',
    '--email',
    'admin@example.com',
  ];
  await run(join(releases, oldVersion, 'bin', 'trytond-admin'), args, { env });
  return env;
};

export type Seed = { dump: string; files: string };

export const seedData = async ({ createDatabase, tool }: Server): Promise<Seed> => {
  const folder = join(cache, 'seed');
  const dump = join(folder, 'seed.dump');
  await cached(folder, [requirementsOf(oldVersion), exampleFile('seed.py')], async () => {
    say('creating the first Tryton database (first run only)');
    const url = await createDatabase('seed');
    const env = await initialise(url, folder, 'stock_lot');
    await run(join(releases, oldVersion, 'bin', 'python'), [exampleFile('seed.py'), url], { env });
    await tool('pg_dump', '-Fc', '-f', dump, url);
  });
  return { dump, files: join(folder, 'seed') };
};
