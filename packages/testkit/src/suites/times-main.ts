/** `npm run test:times -- [--write]`: shows where the recorded time went. `--write` renews `test/slow-files.txt` from it. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { writeSlowList } from './lists.ts';
import { slowFilesOf } from './slow-files.ts';
import { findTestFiles } from './test-files.ts';
import { isSoakFile, kindOf } from './test-kind.ts';
import { type FileTime, readTimes } from './times.ts';

const { write } = parseArgs({ options: { write: { type: 'boolean', default: false } } }).values;
const root = rootOf();
const recorded = Object.entries(readTimes(root)).filter(([path]) => existsSync(join(root, path)));

const totalOf = ({ setUpMs, testMs }: FileTime): number => setUpMs + testMs;

const rowOf = (name: string, times: FileTime[]): string => {
  const sum = (of: (time: FileTime) => number): number => times.reduce((all, one) => all + of(one), 0);
  const idlePct = sum((one) => one.idleCpuPct * totalOf(one)) / sum(totalOf);
  const cells = [sum((one) => one.setUpMs) / 1_000, sum((one) => one.testMs) / 1_000, idlePct];
  return `${cells.map((cell) => cell.toFixed(0).padStart(9)).join('')}  ${name}`;
};

const kinds = Map.groupBy(recorded, ([path]) => kindOf(path));
const longest = recorded.toSorted(([, a], [, b]) => totalOf(b) - totalOf(a)).slice(0, 30);
const lines = [
  ' Set-up s  Tests s   Idle %',
  ...[...kinds].map(([kind, files]) =>
    rowOf(
      `${files.length} ${kind} files`,
      files.map(([, time]) => time),
    ),
  ),
  '',
  ...longest.map(([path, time]) => rowOf(path, [time])),
];
process.stdout.write(`${lines.join('\n')}\n`);

if (write) {
  const times = Object.fromEntries(recorded);
  const unknown = findTestFiles(root).filter((path) => !isSoakFile(path) && !(path in times));
  // A file whose tests were all skipped has no time either.
  for (const path of unknown) process.stdout.write(`No time is recorded, so it is not listed: ${path}\n`);
  writeSlowList(root, slowFilesOf(times));
}
