import { join } from 'node:path';
import { configDefaults, defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { parseCLI } from 'vitest/node';
import { readLists, suiteOf } from './packages/testkit/src/suites/lists.ts';
import { type ProjectName, projectFiles, projectOf } from './packages/testkit/src/suites/projects.ts';
import { DurationSequencer } from './packages/testkit/src/suites/sequencer.ts';
import { findTestFiles } from './packages/testkit/src/suites/test-files.ts';

const testkit = './packages/testkit/src';
const setupFiles = [
  `${testkit}/failure/setup.ts`,
  `${testkit}/house/property-setup.ts`,
  `${testkit}/house/compile-cache-setup.ts`,
];

const hasFilter = (): boolean => parseCLI(['vitest', ...process.argv.slice(2)]).filter.length > 0;

/** The files of a mode that runs only a part of the suite. `npm test -- WORD` also runs the slow files that it names. */
const chooseFiles = (mode: string): string[] | undefined => {
  const isPartial = mode === 'ci' || (mode === 'quick' && !hasFilter());
  if (!isPartial) return undefined;
  const lists = readLists(import.meta.dirname);
  return findTestFiles(import.meta.dirname).filter((path) => suiteOf(path, lists) === mode);
};

/**
 * The mode `quick` is `npm test`, and `ci` has the files that CI adds to it. `soak` runs every test at its full size, and the
 * `*.soak.test.ts` files as well. Any other mode runs all files but those.
 */
export default defineConfig(({ mode }) => {
  const soak = mode === 'soak';
  const chosen = chooseFiles(mode);
  const project = (
    name: ProjectName,
    test: TestProjectInlineConfiguration['test'] = {},
  ): TestProjectInlineConfiguration => ({
    test: {
      name,
      include: chosen?.filter((path) => projectOf(path) === name) ?? projectFiles[name].include,
      exclude: [
        ...configDefaults.exclude,
        ...projectFiles[name].exclude,
        ...(soak ? [] : ['**/*.soak.test.ts']),
      ],
      // Loading the sources once per worker, by Node itself, saves more time than most files take to run.
      isolate: false,
      experimental: { viteModuleRunner: false, nodeLoader: false },
      env: {
        // Page faults are slow on virtual machines, and huge pages need fewer. The soak run measures memory.
        ...(!soak && { GLIBC_TUNABLES: 'glibc.malloc.hugetlb=1' }),
        // Processes that tests start share compiled code.
        NODE_COMPILE_CACHE: join(import.meta.dirname, '.devstack', 'compiled'),
        ...(soak && { SOAK: '1' }),
      },
      maxWorkers: 3,
      sequence: { groupOrder: 1 },
      // Fewer garbage collections: tests are short of CPU, not of memory.
      execArgv: ['--max-semi-space-size=64', '--no-parallel-scavenge'],
      setupFiles,
      testTimeout: soak ? 600_000 : 60_000,
      hookTimeout: 90_000,
      // By default `expect.poll` gives up after a second, which would make every use of it a timed test.
      expect: { poll: { timeout: 60_000 } },
      ...test,
    },
  });
  return {
    test: {
      reporters: ['default', `${testkit}/suites/times-reporter.ts`, `${testkit}/suites/count-reporter.ts`],
      sequence: { sequencer: DurationSequencer },
      projects: [
        project('unit'),
        // Each file starts its own PostgreSQL, MariaDB, SSH server or browser, or runs a bundler or Python.
        project('server'),
        // All files share one MongoDB and one Temporal server.
        project('flow', {
          globalSetup: [`${testkit}/stack/global-setup.ts`],
          setupFiles: [
            ...setupFiles,
            `${testkit}/stack/evidence-setup.ts`,
            `${testkit}/stack/monitor-setup.ts`,
          ],
        }),
        project('journey', {
          globalSetup: ['./test/e2e/global-setup.ts'],
          // Each wait has its own limit. These allow for a machine that is busy with two other journeys.
          testTimeout: soak ? 600_000 : 240_000,
          hookTimeout: 360_000,
          // Each look at a page takes CPU from the work that is waited for.
          expect: { poll: { timeout: 60_000, interval: 200 } },
        }),
      ],
    },
  };
});
