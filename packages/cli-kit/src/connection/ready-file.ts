import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseJson } from '../json.ts';

/** What the local stack wrote about itself. */
export type LocalStack = {
  file: string;
  intake?: string;
  reporting?: string;
  notification?: string;
  /** The demo keys by role. */
  keys?: Record<string, string>;
};

export const readIfExists = (file: string): string | undefined => {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ENOTDIR'))
      return undefined;
    throw error;
  }
};

/** The stack of a data folder. Its `ready.json` exists only while it runs. */
export const readLocalStack = (dir: string): LocalStack | undefined => {
  const file = join(dir, 'ready.json');
  const text = readIfExists(file);
  if (text === undefined) return undefined;
  return { ...parseJson<LocalStack>(text), file };
};

/** The stack whose data folder is `from`, or `.devstack` in `from` or the nearest folder above it. */
export const findLocalStack = (from: string): LocalStack | undefined => {
  if (existsSync(join(from, 'supervisor.lock'))) return readLocalStack(from);
  for (let dir = from; ; dir = dirname(dir)) {
    const stack = readLocalStack(join(dir, '.devstack'));
    if (stack !== undefined || dirname(dir) === dir) return stack;
  }
};
