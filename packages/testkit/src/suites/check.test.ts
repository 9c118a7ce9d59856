import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkSuites } from './check.ts';
import { readLists } from './lists.ts';
import { findTestFiles } from './test-files.ts';

const quickFlow = 'packages/features/src/quality/survey/api.flow.test.ts';
const longFlow = 'packages/features/src/quality/survey/long.flow.test.ts';

/** The problems of a valid checkout, after `changes` are written to it. */
const problemsWith = (changes) => {
  const root = mkdtempSync(join(tmpdir(), 'perennial-suites-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const files = {
    [quickFlow]: '',
    [longFlow]: '',
    'packages/features/src/quality/survey/rules.test.ts': '',
    'test/e2e/journeys/desk.test.ts': '',
    'test/bench/link.soak.test.ts': '',
    'node_modules/library/index.test.js': '',
    'test/slow-files.txt': `# Seconds\n  40 ${longFlow}\n`,
    'test/ci-files.txt': '# Journeys\n\ntest/e2e/**\n',
    ...changes,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return checkSuites(findTestFiles(root), readLists(root));
};

test('a checkout whose files are all run has no problem', () => {
  expect(problemsWith({})).toEqual([]);
});

test.each([
  'packages/cli/bin/start.test.ts',
  'packages/domain/src/rules.spec.ts',
  'packages/operator/src/pack/prepare.test.mjs',
  'services/console/src/web/page.test.tsx',
  'test/bench/report.test.ts',
  'test/simulator/run.test.ts',
])('%s is reported, because no command runs it', (path) => {
  expect(problemsWith({ [path]: '' })).toEqual([expect.stringContaining(`${path}: no command runs`)]);
});

test.each([
  ['test/slow-files.txt', '9 packages/store/src/renamed.store.test.ts'],
  ['test/ci-files.txt', 'test/e2e/journeys/renamed-*.test.ts'],
  ['test/ci-files.txt', 'test/bench/link.soak.test.ts'],
])('%s must not list %s', (list, line) => {
  expect(problemsWith({ [list]: line })).toEqual([expect.stringMatching(`^${list}: .* remove the line`)]);
});

test('a feature must keep a test on real servers in npm test', () => {
  expect(problemsWith({ 'test/slow-files.txt': `40 ${longFlow}\n9 ${quickFlow}` })).toEqual([
    expect.stringContaining('npm test has no test of survey'),
  ]);
});

test('a slow file without its seconds is refused', () => {
  expect(() => problemsWith({ 'test/slow-files.txt': longFlow })).toThrow('seconds followed by a path');
});
