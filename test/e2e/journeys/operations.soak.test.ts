import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { canRunBackupSite } from '@perennial/scenarios/backup-site';
import { expect, test } from 'vitest';

/** The demo checks each of its scenes itself, and exits with 1 if one goes wrong. */
test.runIf(canRunBackupSite())('the operations demo ends with the health check as a PDF', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [
    join(rootOf(), 'examples/scenarios/src/operations/main.ts'),
  ]);
  const [file = ''] = /\S+HC-\d+-zh-CN\.pdf/.exec(stdout) ?? [];
  expect((await readFile(file, 'latin1')).slice(0, 5)).toBe('%PDF-');
});
