/**
 * npm's `prepare` script: builds the package for `npm pack` and for an install from a git URL. npm also runs it for
 * `npm ci`, `npm install` and `npx` in the checkout, which need no build. Runs before packages are installed.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { basename } from 'node:path';
import { env } from './env.mjs';

const root = realpathSync('.');
const packing = ['pack', 'publish'].includes(env.npm_command);
const inOwnProject = env.npm_config_local_prefix && realpathSync(env.npm_config_local_prefix) === root;

/** Standard output is left to npm: scripts read the tarball's name from it. */
const run = (...args) => {
  // Flags of the outer command, such as --global, --omit=dev and --dry-run, must not reach `npm ci`.
  const outer =
    /^npm_config_(global|location|prefix|local_prefix|omit|production|dry_run|json|package_lock)$|^NODE_ENV$/i;
  const own = Object.fromEntries(Object.entries(env).filter(([name]) => !outer.test(name)));
  const { status, error } = spawnSync(process.execPath, args, {
    cwd: root,
    env: own,
    stdio: ['ignore', 2, 2],
  });
  if (error) throw error;
  if (status !== 0) process.exit(status ?? 1);
};

// For `npm install -g git+…`, npm links its temporary clone into the folder that it is unpacking the dependencies to.
if (env.npm_config_global === 'true' && basename(root).startsWith('git-clone')) {
  process.stderr.write(
    'npm cannot install this package globally from a git URL.\nremedy: run `npm pack GIT_URL`, then `npm install -g ./perennial-*.tgz`\n',
  );
  process.exit(1);
}

// An unpacked tarball is built already and has no sources.
if (existsSync('packages/operator/src/pack/main.ts') && (packing || !inOwnProject)) {
  run('packages/devstack/src/setup/main.mjs', '--packages');
  run('packages/operator/src/pack/main.ts');
}
