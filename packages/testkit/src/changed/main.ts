/** `npm run test:changed -- [COMMIT] [--minutes N] [--list]`: the checks, and the tests of what differs from a commit. */
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { changedSince, featuresIn, testFilesIn } from './repository.ts';
import { selectTests, type TestFile } from './select.ts';

/** Three files run at a time, but a run waits for its last. */
const parallelism = 1.8;

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { minutes: { type: 'string', default: '7' }, list: { type: 'boolean', default: false } },
});
const [commit = 'HEAD'] = positionals;
const minutes = Number(values.minutes);
if (!(minutes > 0) || positionals.length > 1) {
  process.stderr.write('usage: npm run test:changed -- [COMMIT] [--minutes N] [--list]\n');
  process.exit(2);
}

const root = rootOf();
const say = (line: string): void => void process.stdout.write(`${line}\n`);
const sayList = (title: string, items: string[]): void => {
  if (items.length > 0) say([`${title} (${items.length}):`, ...items].join('\n  '));
};
const withTime = ({ path, ms }: TestFile): string => `${path} (${Math.ceil(ms / 1_000)} s)`;
const passes = (program: string, args: string[]): boolean =>
  spawnSync(program, args, { cwd: root, stdio: 'inherit' }).status === 0;

const changed = changedSince(root, commit);
const tests = testFilesIn(root);
const { chosen, leftOut, untested } = selectTests(changed, tests, {
  features: featuresIn(root),
  budgetMs: minutes * 60_000 * parallelism,
});

const failed: string[] = [];
if (values.list) sayList('Would run', chosen.map(withTime));
else if (changed.length > 0) {
  if (!passes('npm', ['run', '--silent', 'check'])) failed.push('npm run check');
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', ...chosen.map(({ path }) => path)];
  if (chosen.length > 0 && !passes(process.execPath, vitest)) failed.push('the tests');
}

sayList('Related, but left out for time; raise --minutes to run them', leftOut.map(withTime));
sayList('Changed, with no related test among the chosen', untested);
say(
  `${changed.length} files differ from ${commit}. ${chosen.length} of ${tests.length} test files were chosen.`,
);
if (failed.length > 0) say(`Failed: ${failed.join(' and ')}`);
process.exitCode = failed.length > 0 ? 1 : 0;
