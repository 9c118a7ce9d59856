/** What a running stack was started with, so that a setting of the shell is not taken for one of the stack. */
import { hash } from 'node:crypto';
import { join } from 'node:path';
import type { Environment } from './env.ts';
import { readJson, writeJson } from './process/files.ts';

const fileOf = (dir: string): string => join(dir, 'started-with.json');

/** Only hashes are kept, because the values include passwords. */
export const noteSettings = (dir: string, env: Environment): void =>
  writeJson(
    fileOf(dir),
    Object.fromEntries(Object.entries(env).map(([name, value = '']) => [name, hash('sha256', value)])),
  );

/** The settings among `names` to which `env` gives a value that the stack does not have. */
export const changedSettings = (dir: string, env: Environment, names: readonly string[]): string[] => {
  const started = readJson<Record<string, string>>(fileOf(dir));
  return names.filter((name) => started && env[name] && started[name] !== hash('sha256', env[name]));
};
