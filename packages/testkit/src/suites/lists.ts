/** The two lists that divide the test files between `npm test`, `npm run test:ci` and `npm run test:all`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isSlowByName, isSoakFile, kindOf, matchesAny, usesServers } from './test-kind.ts';

export const slowListPath = 'test/slow-files.txt';
export const ciListPath = 'test/ci-files.txt';

/** The files that `npm test` leaves out, each with its duration in seconds. */
export type SlowFiles = ReadonlyMap<string, number>;

export type Lists = {
  slow: SlowFiles;
  /** Paths and glob patterns of the files that CI runs in addition to `npm test`. */
  ci: readonly string[];
};

const readEntries = (root: string, list: string): string[] =>
  readFileSync(join(root, list), 'utf8')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));

const parseSlowEntry = (line: string): [string, number] => {
  const [, seconds, path] = /^(\d+) +(\S+)$/.exec(line) ?? [];
  if (path === undefined) throw new Error(`${slowListPath}: "${line}" must be seconds followed by a path`);
  return [path, Number(seconds)];
};

export const readLists = (root: string): Lists => ({
  slow: new Map(readEntries(root, slowListPath).map(parseSlowEntry)),
  ci: readEntries(root, ciListPath),
});

export const writeSlowList = (root: string, slow: SlowFiles): void => {
  const lines = [
    '# The files that `npm test` leaves out, with their seconds. `npm run test:times -- --write` writes this list.',
    ...[...slow].map(([path, seconds]) => `${String(seconds).padStart(4)} ${path}`),
  ];
  writeFileSync(join(root, slowListPath), `${lines.join('\n')}\n`);
};

/** The shortest command that runs the file: `npm test` (`quick`), `test:ci`, `test:all` or `test:soak`. */
export const suiteOf = (path: string, { slow, ci }: Lists): 'quick' | 'ci' | 'all' | 'soak' => {
  if (isSoakFile(path)) return 'soak';
  if (!isSlowByName(path) && !slow.has(path)) return 'quick';
  return matchesAny(path, ci) ? 'ci' : 'all';
};

/** The listed duration, or else a typical one for the file's kind. It is the same on every machine. */
export const expectedSeconds = (path: string, slow: SlowFiles): number => {
  const listed = slow.get(path);
  if (listed !== undefined) return listed;
  if (kindOf(path) === 'journey') return 300;
  if (kindOf(path) === 'slow' || isSoakFile(path)) return 60;
  return usesServers(path) ? 4 : 0.5;
};
