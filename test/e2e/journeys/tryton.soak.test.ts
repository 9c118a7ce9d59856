import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const main = fileURLToPath(new URL('../../../examples/scenarios/src/tryton/main.ts', import.meta.url));
const timeout = 40 * 60_000;

test(
  'Tryton is connected, upgraded, rolled back and restored, and plain SQL confirms the reports',
  async () => {
    const { error, output } = await new Promise((resolve) => {
      execFile(process.execPath, [main], { timeout }, (error, out, err) =>
        resolve({ error, output: `${out}${err}` }),
      );
    });
    expect(error, output).toBeNull();
    for (const statement of [
      /ningbo: running version: 7\.4\.25/,
      /wuxi: outcome: rolled-back/,
      /wuxi: users’ records that were kept, with their files: [1-9]/,
      /with one of two signatures/,
      /sites that lost data: suzhou\n/,
      /records saved on 7\.4\.25 that are in the backup: [1-9]/,
      /drill: restored attachments: [1-9]/,
    ])
      expect(output).toMatch(new RegExp(`confirmed: ${statement.source}`));
  },
  timeout + 120_000,
);
