/** The ASVS checklist is complete, its counts are right, and the files that it names exist. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const root = new URL('../../../../../', import.meta.url);
const checklist = readFileSync(new URL('docs/reference/security-checklist.md', root), 'utf8');

/** Each section of ASVS 5.0.0, with the number of its requirements at level 1 or 2. These come first in a section. */
const sections = `
  1.1:2 1.2:9 1.3:11 1.4:3 1.5:2 2.1:3 2.2:3 2.3:4 2.4:1 3.2:2 3.3:4 3.4:6 3.5:5 3.7:2
  4.1:3 4.2:1 4.3:2 4.4:4 5.1:1 5.2:3 5.3:2 5.4:3 6.1:3 6.2:12 6.3:4 6.4:4 6.5:5 6.6:3 6.8:4
  7.1:3 7.2:4 7.3:2 7.4:5 7.5:2 7.6:2 8.1:2 8.2:3 8.3:1 8.4:1 9.1:3 9.2:4
  10.1:2 10.2:2 10.3:4 10.4:11 10.5:5 10.6:2 10.7:3 11.1:2 11.2:3 11.3:3 11.4:4 11.5:1 11.6:1
  12.1:3 12.2:2 12.3:4 13.1:1 13.2:5 13.3:2 13.4:5 14.1:2 14.2:4 14.3:3
  15.1:3 15.2:3 15.3:7 16.1:1 16.2:5 16.3:4 16.4:3 16.5:3 17.1:1 17.2:4 17.3:2`;
const required = [...sections.matchAll(/(\d+\.\d+):(\d+)/g)].flatMap(([, section, count]) =>
  Array.from({ length: Number(count) }, (_, i) => `${section}.${i + 1}`),
);

const statuses = ['Tested', 'By design', 'Not applicable', 'Open'];
const testPaths = /^`[\w./-]+\.test\.ts`(, `[\w./-]+\.test\.ts`)*(: .+)?$/;
const runByVitest =
  /^((packages|services|workflows|deploy|examples)\/[\w-]+\/src|test\/(e2e|faults))\/.*\.test\.ts$/;

const problemsIn = (text: string): string[] => {
  const problems: string[] = [];
  const rows = text
    .split('\n')
    .filter((line) => /^\| \d/.test(line))
    .map((line) => line.split('|').map((cell) => cell.trim()))
    .map(([, number = '', summary = '', status = '', evidence = '']) => ({
      number,
      summary,
      status,
      evidence,
    }));
  for (const { number, summary, status, evidence } of rows) {
    if (!summary || !evidence || !statuses.includes(status)) problems.push(`${number} is incomplete`);
    if (status === 'Tested' && !testPaths.test(evidence)) problems.push(`${number} names no test`);
  }
  if (rows.map(({ number }) => number).join() !== required.join())
    problems.push('the rows are not the requirements of the standard, in its order');
  const counts = statuses.map(
    (one) => `${rows.filter((row) => row.status === one).length} ${one.toLowerCase()}`,
  );
  const tally = `Of ${rows.length} requirements: ${counts.join(', ')}.`;
  if (!text.includes(`\n${tally}\n`)) problems.push(`the counts should read: ${tally}`);
  for (const [, path = ''] of text.matchAll(/`(\w[\w.-]*\/[\w./-]+|[\w-]+\.json)`/g)) {
    if (!existsSync(new URL(path, root))) problems.push(`${path} does not exist`);
    if (path.includes('.test.') && !runByVitest.test(path)) problems.push(`${path} is never run`);
  }
  return problems;
};

test('the checklist covers all 253 requirements, with correct counts and paths', () => {
  expect(required).toHaveLength(253);
  expect(problemsIn(checklist)).toEqual([]);
});

test.each([
  ['a missing row', /^\| 1\.2\.6 .*\n/m, '', 'the rows are not the requirements'],
  ['an unknown status', /(?<=^\| 1\.2\.6 .*)Not applicable/m, 'Done', '1.2.6 is incomplete'],
  ['a changed status', /(?<=^\| 1\.2\.6 .*)Not applicable/m, 'Open', 'the counts should read'],
  ['a tested row without a test', /(?<=^\| 1\.2\.6 .*)Not applicable/m, 'Tested', '1.2.6 names no test'],
  ['a missing file', /asvs\.test\.ts/, 'gone.test.ts', 'gone.test.ts does not exist'],
  ['a test outside the suite', /packages\/domain\/src\/platform\/access\/asvs/, 'docs/asvs', 'is never run'],
])('%s is reported', (_, from, to, problem) => {
  expect(problemsIn(checklist.replace(from, to))).toContainEqual(expect.stringContaining(problem));
});
