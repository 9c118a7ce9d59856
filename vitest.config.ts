import { readFileSync } from 'node:fs';
import { join, matchesGlob, relative } from 'node:path';
import { configDefaults, defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { BaseSequencer, parseCLI, type TestSpecification } from 'vitest/node';

const sources = '{packages,services,workflows,deploy,examples}/*/src/**';
const testkit = './packages/testkit/src';
const setupFiles = [
  `${testkit}/failure/setup.ts`,
  `${testkit}/house/property-setup.ts`,
  `${testkit}/house/compile-cache-setup.ts`,
];

const listed = readFileSync(join(import.meta.dirname, 'test/slow-files.txt'), 'utf8')
  .trim()
  .split('\n');
const slowFiles = [...listed, `${sources}/*.slow.test.ts`, 'test/{e2e,faults}/**/*.test.ts'];

/** Files that the command line names run whether or not they are slow. */
const hasFilter = (): boolean => parseCLI(['vitest', ...process.argv.slice(2)]).filter.length > 0;

/** Vitest orders a first run by file size, which would start most of the long files last. */
const longestFirst = [
  'test/e2e/journeys/{console-screens,small-team}.test.ts',
  'test/e2e/journeys/{console-*,desk}.test.ts',
  'test/faults/*.test.ts',
  'workflows/worker/src/replay/**',
  ...listed,
];

/** A worker serves one project, so each project's files stay together. Those of the next fill the wait for the last. */
const projectOrder = ['journey', 'server', 'unit', 'flow'];

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ moduleId, project }: TestSpecification): number => {
      const path = relative(import.meta.dirname, moduleId);
      const place = longestFirst.findIndex((one) =>
        one.includes('*') || one.includes('{') ? matchesGlob(path, one) : one === path,
      );
      const places = longestFirst.length + 1;
      return projectOrder.indexOf(project.name) * places + (place === -1 ? places - 1 : place);
    };
    return (await super.sort(files))
      .map((file) => ({ file, rank: rankOf(file) }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ file }) => file);
  }
}

/**
 * The modes `quick` and `slow` divide the files between them, and any other has both. `soak` runs every test at its full size, and the
 * `*.soak.test.ts` files as well.
 */
export default defineConfig(({ mode }) => {
  const soak = mode === 'soak';
  const skipped = [
    ...configDefaults.exclude,
    ...(soak ? [] : ['**/*.soak.test.ts']),
    ...(mode === 'quick' && !hasFilter() ? slowFiles : []),
  ];
  const onlySlow = (include: string[]): string[] =>
    slowFiles.filter((file) => include.some((pattern) => file === pattern || matchesGlob(file, pattern)));
  const project = (
    test: TestProjectInlineConfiguration['test'] & { include: string[] },
  ): TestProjectInlineConfiguration => ({
    test: {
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
      include: mode === 'slow' ? onlySlow(test.include) : test.include,
      exclude: [...skipped, ...(test.exclude ?? [])],
    },
  });
  return {
    test: {
      reporters: ['default', `${testkit}/house/times-reporter.ts`, `${testkit}/house/count-reporter.ts`],
      sequence: { sequencer: LongestFirst },
      projects: [
        project({
          name: 'unit',
          include: [`${sources}/*.test.ts`],
          exclude: ['**/*.{flow,store,server,slow,soak}.test.ts'],
        }),
        // Each file starts its own PostgreSQL, MariaDB, SSH server or browser, or runs a bundler or Python.
        project({
          name: 'server',
          include: [`${sources}/*.{server,soak}.test.ts`, `${sources}/*.slow.test.ts`],
        }),
        // All files share one MongoDB and one Temporal server. Last, because both stay busy with what the tests leave.
        project({
          name: 'flow',
          include: [`${sources}/*.{flow,store}.test.ts`],
          globalSetup: [`${testkit}/stack/global-setup.ts`],
          setupFiles: [
            ...setupFiles,
            `${testkit}/stack/evidence-setup.ts`,
            `${testkit}/stack/monitor-setup.ts`,
          ],
        }),
        project({
          name: 'journey',
          include: ['test/{e2e,faults}/**/*.test.ts', 'test/bench/**/*.soak.test.ts'],
          globalSetup: ['./test/e2e/global-setup.ts'],
          testTimeout: soak ? 600_000 : 120_000,
          hookTimeout: 180_000,
          // Each look at a page takes CPU from the work that is waited for.
          expect: { poll: { timeout: 60_000, interval: 200 } },
        }),
      ],
    },
  };
});
