/** Runs a program from the sources in a checkout, or from `dist` in the installed package. */
import { existsSync } from 'node:fs';
import module from 'node:module';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { cacheFolder } from './env.mjs';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const neededMajor = 26;

const fail = (why, remedy) => {
  process.stderr.write(`${why}\nremedy: ${remedy}\n`);
  process.exit(1);
};

/** `source`: the main module's path in the checkout. */
export const launch = async (source) => {
  if (Number.parseInt(process.versions.node, 10) < neededMajor)
    fail(`Node ${process.versions.node} is too old.`, `install Node ${neededMajor} or newer`);
  const inCheckout = existsSync(join(root, source));
  const main = inCheckout ? join(root, source) : join(root, 'dist', source.replace(/\.ts$/, '.js'));
  if (!existsSync(main))
    fail(
      'This package was installed without being built.',
      'install it again without --ignore-scripts, or from the tarball of `npm pack`',
    );
  // Halves the time of every command but the first. The cache holds code, so it stays in the user's own folder.
  module.enableCompileCache(join(cacheFolder(), 'compiled'));
  await import(pathToFileURL(main).href);
};
