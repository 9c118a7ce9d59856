/** Builds the browser code with Vite when its sources have changed. */
import { execFile } from 'node:child_process';
import { chmod, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import { hashOfSources } from '@perennial/service-kit/built-once';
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

/** Browsers accept Brotli only over HTTPS and on localhost, so gzip stays. */
const encoders = {
  gz: (bytes: Buffer) => gzipSync(bytes, { level: 9 }),
  br: (bytes: Buffer) => brotliCompressSync(bytes, brotli),
};

/** Brotli would add seconds to the build for the manual's pages. */
const compressed = { gz: /\.(js|css|svg|md)$/, br: /\.(js|css|svg)$/ };

/** Adds the compressed files that are missing. Each appears whole, because a server may be reading the folder. */
const compress = async (folder: string, extension: keyof typeof encoders): Promise<void> => {
  const names = new Set(await readdir(folder));
  for (const name of names)
    if (compressed[extension].test(name) && !names.has(`${name}.${extension}`)) {
      const file = join(folder, name);
      const partial = `${file}.${process.pid}`;
      await writeFile(partial, encoders[extension](await readFile(file)));
      await rename(partial, `${file}.${extension}`);
    }
};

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
        chunkSizeWarningLimit: 700,
      },
    });
    // The server may run as a different user.
    await compress(join(aside, 'static'), 'gz');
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

const buildIfChanged = async (): Promise<void> => {
  const hash = await currentHash();
  if ((await builtFrom()) === hash) return;
  // In another process, because Vite's memory is never given back.
  const { stderr } = await promisify(execFile)(process.execPath, [import.meta.filename, hash]);
  process.stderr.write(stderr);
};

/**
 * Builds the pages if their sources have changed. The installed package, which is JavaScript, ships them built.
 * Brotli takes as long as the build itself, and gains nothing on a local stack.
 */
export const ensureBuilt = async ({ withBrotli = true } = {}): Promise<void> => {
  if (installed) return;
  await buildIfChanged();
  if (withBrotli) await compress(join(built, 'static'), 'br');
};

if (process.argv[1] === import.meta.filename && !installed)
  await build(process.argv[2] ?? (await currentHash()));
