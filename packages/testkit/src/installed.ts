/** The package as a user gets it: packed, and installed into a folder outside the checkout. */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { environment } from '@perennial/devstack/env';
import { rootOf } from '@perennial/devstack/here';

/** A user's environment: neither the checkout's programs nor any setting of Perennial. */
export const userEnv = (): Record<string, string> => ({
  ...Object.fromEntries(
    Object.entries(environment).filter(
      ([name]) =>
        !/^(npm_|VITEST|NODE_(ENV|OPTIONS)$|PERENNIAL_|TEMPORAL_|MONGODB_|SMTP_|PORT$|HOST$)/.test(name),
    ),
  ),
  PATH: (environment.PATH ?? '')
    .split(delimiter)
    .filter((folder) => !folder.includes('node_modules'))
    .join(delimiter),
});

/** Returns the standard output; rejects with the standard error when the exit code is not 0. */
export const runAsUser = async (
  cwd: string,
  [file = '', ...args]: string[],
  env: Record<string, string> = {},
): Promise<string> => (await promisify(execFile)(file, args, { cwd, env: { ...userEnv(), ...env } })).stdout;

/** Runs `npm pack` in the checkout and returns the tarball's path. */
export const pack = async (into: string): Promise<string> => {
  const [{ filename }] = JSON.parse(
    await runAsUser(rootOf(), ['npm', 'pack', '--json', '--pack-destination', into]),
  );
  return join(into, filename);
};

/** Installs into a new project and returns the path of `perennial`. */
export const installInto = async (project: string, ...args: string[]): Promise<string> => {
  mkdirSync(project, { recursive: true });
  writeFileSync(join(project, 'package.json'), '{"private":true}');
  await runAsUser(project, ['npm', 'install', '--no-audit', '--no-fund', ...args]);
  return join(project, 'node_modules', '.bin', 'perennial');
};
