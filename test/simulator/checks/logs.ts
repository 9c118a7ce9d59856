/** Faults that the product recovers from or hides, and that only its logs show. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Fault } from '../world/model.ts';

const signs = {
  'a request returns 500': 'request failed with an unexpected error',
  'a workflow does not replay': 'Nondeterminism error',
};

export const textOf = (cwd: string, pattern: string): string =>
  globSync(pattern, { cwd })
    .map((file) => readFileSync(join(cwd, file), 'utf8'))
    .join('\n');

/** `dir` is a stack's. */
export const logFaults = (dir: string): Fault[] => {
  const lines = textOf(dir, 'log/*.log').split('\n');
  return Object.entries(signs).flatMap(([what, sign]) =>
    lines.filter((line) => line.includes(sign)).map((detail): Fault => ({ rule: 'integrity', what, detail })),
  );
};
