/** Checks that every test file is run, and that the lists of files are current; part of `npm run check`. */
import { resolve } from 'node:path';
import { ciListPath, type Lists, readLists, slowListPath, suiteOf } from './lists.ts';
import { projectOf } from './projects.ts';
import { findTestFiles } from './test-files.ts';
import { featureOf, isSoakFile, matchesAny, usesServers } from './test-kind.ts';

const neverRun = (files: readonly string[]): string[] =>
  files
    .filter((path) => projectOf(path) === undefined)
    .map((path) => `${path}: no command runs this file. Name or move it as docs/develop/testing.md says.`);

const staleEntries = (files: readonly string[], { slow, ci }: Lists): string[] => {
  const withoutSoak = files.filter((path) => !isSoakFile(path));
  return [
    ...[...slow.keys()]
      .filter((path) => !withoutSoak.includes(path))
      .map((path) => `${slowListPath}: ${path} is not a file of test:all. Correct or remove the line.`),
    ...ci
      .filter((pattern) => !withoutSoak.some((path) => matchesAny(path, [pattern])))
      .map((pattern) => `${ciListPath}: ${pattern} matches no file of test:all. Correct or remove the line.`),
  ];
};

const featuresLeftOut = (files: readonly string[], lists: Lists): string[] =>
  [...Map.groupBy(files.filter(usesServers), featureOf)]
    .filter(([feature, paths]) => feature && !paths.some((path) => suiteOf(path, lists) === 'quick'))
    .map(
      ([feature]) =>
        `${slowListPath}: npm test has no test of ${feature} on real servers. Remove one from this list.`,
    );

/** Returns one message for each problem. */
export const checkSuites = (files: readonly string[], lists: Lists): string[] => [
  ...neverRun(files),
  ...staleEntries(files, lists),
  ...featuresLeftOut(files, lists),
];

if (process.argv[1] === import.meta.filename) {
  const root = resolve(import.meta.dirname, '../../../..');
  const files = findTestFiles(root);
  const problems = checkSuites(files, readLists(root));
  for (const problem of problems) process.stdout.write(`${problem}\n`);
  process.stdout.write(`test suites: ${files.length} files, ${problems.length} problems\n`);
  process.exitCode = problems.length === 0 ? 0 : 1;
}
