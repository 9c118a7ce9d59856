/** Reads the changed files and the test files from the checkout. */

import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { areas } from '../house/areas.ts';
import { workspacesOf } from '../house/check.ts';
import { readModule } from '../house/module.ts';
import { expectedSeconds, readLists } from '../suites/lists.ts';
import { findTestFiles } from '../suites/test-files.ts';
import { isSoakFile } from '../suites/test-kind.ts';
import { readTimes } from '../suites/times.ts';
import type { TestFile } from './select.ts';
import { platformTopics } from './topics.ts';

const git = (cwd: string, command: string, ...args: string[]): string[] =>
  execFileSync('git', [command, '-z', ...args], { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 })
    .split('\0')
    .filter(Boolean);

/** Includes deleted files, and those that are not committed yet. */
export const changedSince = (root: string, commit: string): string[] => [
  ...git(root, 'diff', '--name-only', '--no-renames', '--end-of-options', commit, '--'),
  ...git(root, 'ls-files', '--others', '--exclude-standard'),
];

export const featuresIn = (root: string): string[] => [
  ...platformTopics,
  ...globSync(`{packages/features/src,services/console/src/web/features}/{${areas.join(',')}}/!(*.*)`, {
    cwd: root,
  }).map((path) => basename(path)),
];

export const testFilesIn = (root: string): TestFile[] => {
  const read = (path: string): string => readFileSync(join(root, path), 'utf8');
  const { slow } = readLists(root);
  const times = readTimes(root);
  const workspaces = workspacesOf(root);
  const resolve = (importer: string, from: string): string[] => {
    if (from.startsWith('.')) return [join(dirname(importer), from)];
    const [, name, module] = /^@perennial\/([^/]+)\/(.+)/.exec(from) ?? [];
    return workspaces.filter((one) => one.name === name).map(({ dir }) => `${dir}/src/${module}.ts`);
  };
  return findTestFiles(root)
    .filter((path) => !isSoakFile(path))
    .map((path) => {
      const time = times[path];
      return {
        path,
        imports: readModule(read(path), 'ts').imports.flatMap(({ from }) => resolve(path, from)),
        ms: time ? time.setUpMs + time.testMs : 1_000 * expectedSeconds(path, slow),
      };
    });
};
