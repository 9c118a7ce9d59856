/** Builds the browser code with Vite when its sources have changed. */

import { execFile } from 'node:child_process';
import { chmod, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import { hashOfSources } from '@perennial/service-kit/built-once';
import type { Rolldown } from 'vite';
import { environment } from './env.ts';

const workspace = join(import.meta.dirname, '..');
const web = join(import.meta.dirname, 'web');
/** Where the host finds the files it serves. */
export const built = join(workspace, 'dist');
const installed = import.meta.filename.endsWith('.js');
const stamp = '.sources';

const sources = [
  'packages/{client,domain,feature-kit,compose,features,messages}/src/**/*.ts',
  'services/console/src/web/**/*.{ts,tsx,css,html,svg}',
  'services/console/src/build.ts',
  'docs/**/*.{md,png}',
];

/** The highest quality, 11, is much slower for little gain. */
const brotli = { params: { [constants.BROTLI_PARAM_QUALITY]: 10 } };

/** Compresses at build time. Browsers accept Brotli only over HTTPS and on localhost, so gzip stays. */
const compress = async (folder: string): Promise<void> => {
  for (const name of await readdir(folder))
    if (/\.(js|css|svg|md)$/.test(name)) {
      const file = join(folder, name);
      const bytes = await readFile(file);
      await writeFile(`${file}.gz`, gzipSync(bytes, { level: 9 }));
      // Brotli would add seconds to the build for the manual's pages.
      if (!name.endsWith('.md')) await writeFile(`${file}.br`, brotliCompressSync(bytes, brotli));
    }
};

/** By default almost every shared component gets a file of its own, and a ticket's page would load a hundred. */
const groups: Rolldown.CodeSplittingGroup[] = [
  { name: 'home', tags: ['$initial'], priority: 1 },
  // The first page needs one language's labels, and must not wait for the shared chunk.
  { name: 'labels-en', test: /messages[\\/]src[\\/]en[\\/]labels/ },
  { name: 'labels-zh', test: /messages[\\/]src[\\/]zh-CN[\\/]labels/ },
  { name: 'shared', minShareCount: 10 },
];

/** Builds may run concurrently, as in tests, so each builds in a temporary folder and then swaps it in. */
const build = async (hash: string): Promise<void> => {
  // Under NODE_ENV=test, Vite would include React's development checks, which double the bundle.
  environment.NODE_ENV = 'production';
  const [{ build: bundle }, { default: react }] = await Promise.all([
    import('vite'),
    import('@vitejs/plugin-react'),
  ]);
  const aside = await mkdtemp(`${built}-`);
  try {
    await bundle({
      root: web,
      configFile: false,
      logLevel: 'warn',
      plugins: [react()],
      build: {
        outDir: aside,
        emptyOutDir: true,
        target: 'es2023',
        sourcemap: false,
        license: { fileName: 'licences.md' },
        assetsDir: 'static',
        assetsInlineLimit: 0,
        chunkSizeWarningLimit: 850,
        rolldownOptions: { output: { codeSplitting: { groups } } },
      },
    });
    // The server may run as a different user.
    await compress(join(aside, 'static'));
    await chmod(aside, 0o755);
    await writeFile(join(aside, stamp), hash);
    const old = `${aside}-old`;
    await rename(built, old).catch(() => undefined);
    await rename(aside, built).catch(async (error: unknown) => {
      // A concurrent build may have installed the same output.
      if ((await builtFrom()) !== hash) throw error;
    });
    await rm(old, { recursive: true, force: true });
  } finally {
    await rm(aside, { recursive: true, force: true });
  }
};

const builtFrom = (): Promise<string | undefined> =>
  readFile(join(built, stamp), 'utf8').catch(() => undefined);

const currentHash = (): Promise<string> => hashOfSources(join(workspace, '../..'), sources);

/** Builds the pages if their sources have changed. The installed package, which is JavaScript, ships them built. */
export const ensureBuilt = async (): Promise<void> => {
  if (installed) return;
  const hash = await currentHash();
  if ((await builtFrom()) === hash) return;
  // In another process, because Vite's memory is never given back.
  const { stderr } = await promisify(execFile)(process.execPath, [import.meta.filename, hash]);
  process.stderr.write(stderr);
};

if (process.argv[1] === import.meta.filename && !installed)
  await build(process.argv[2] ?? (await currentHash()));
