/** Asks Vitest itself which files each command runs. */
import { execFileSync } from 'node:child_process';
import { relative } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { expect, test } from 'vitest';
import { readLists, suiteOf } from './lists.ts';
import { findTestFiles } from './test-files.ts';

const cwd = rootOf();
const listedByVitest = (...args) => {
  const command = ['node_modules/vitest/vitest.mjs', 'list', ...args, '--filesOnly', '--json'];
  const files = JSON.parse(execFileSync(process.execPath, command, { cwd }));
  return files.map(({ file }) => relative(cwd, file)).sort();
};
const lists = readLists(cwd);

test.each([
  ['quick', ['quick']],
  ['ci', ['ci']],
  ['all', ['quick', 'ci', 'all']],
  ['soak', ['quick', 'ci', 'all', 'soak']],
])('the mode %s runs each file of %j once', (mode, suites) => {
  const expected = findTestFiles(cwd).filter((path) => suites.includes(suiteOf(path, lists)));
  expect(listedByVitest('--mode', mode)).toEqual(expected);
});

test('npm test runs a slow file when it is named', () => {
  const [slow] = lists.slow.keys();
  expect(listedByVitest('--mode', 'quick', slow)).toEqual([slow]);
});
