/** Saves the annual report, the renewal draft and the year's bundle with the CLI, as a lead would. */

import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import type { Ready } from '@perennial/devstack/ready';
import type { AnnualReview } from '@perennial/features/customers/annual-review/rules';
import { say } from '@perennial/legacy-erp/demo/program';

export const showReview = async (
  { intake, reporting, keys }: Ready,
  { no, year }: AnnualReview,
  folder: string,
): Promise<void> => {
  const connect = [
    join(rootOf(), 'packages/cli/bin/perennial.mjs'),
    '--intake',
    intake,
    '--reporting',
    reporting,
    '--key',
    keys?.lead ?? '',
  ];
  const run = async (lang: string, ...args: string[]): Promise<string> =>
    (await promisify(execFile)(process.execPath, [...connect, '--lang', lang, 'annual-review', ...args]))
      .stdout;
  say(
    `The annual review, with the year's tickets replayed under each option:\n\n${await run('en', 'show', no)}`,
  );
  for (const lang of ['zh-CN', 'en']) {
    const file = join(folder, `${no}-${lang}.pdf`);
    await run(lang, 'report', no, '--out', file);
    say(`The annual report: ${file}`);
  }
  const file = join(folder, `${no}-renewal.yaml`);
  await writeFile(file, await run('en', 'draft', no));
  say(`The renewal draft: ${file}`);
  const bundle = join(folder, `${year}.tar.gz`);
  await promisify(execFile)(process.execPath, [...connect, 'year', 'export', year, '--out', bundle]);
  say(`The year's evidence for an inspector: ${bundle}`);
};
