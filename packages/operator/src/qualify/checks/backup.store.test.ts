import { readdirSync } from 'node:fs';
import { lastBackupAt } from '@perennial/store/platform/backup/last-backup';
import { expect, test } from 'vitest';
import { anInstallation, tenant } from '../../keys/testing/installation.ts';
import { openContext } from '../open-context.ts';
import { runCheck } from '../protocol.ts';
import { checkBackup } from './backup.ts';

test('the backup check leaves no file and no record of a backup, and fails for a damaged attachment', async () => {
  const { dir, uri, options } = await anInstallation();
  await using context = openContext({ ...options, out: '.' }, tenant);
  const check = (backUp) => runCheck('backup', (observe) => checkBackup({ ...context, backUp }, observe));
  expect(await check(context.backUp)).toMatchObject({ result: 'passed', error: undefined });
  const { steps } = await check(async () => ({ ...(await context.backUp()), damaged: [{}] }));
  expect(steps.map(({ result }) => result)).toEqual(['passed', 'failed', 'passed']);
  expect(readdirSync(dir).sort()).toEqual(['anchors', 'master-key']);
  expect(await lastBackupAt(uri)).toBeUndefined();
});
