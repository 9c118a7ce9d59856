import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { openStore } from '@perennial/features/open-store';
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { operatorScope } from '../vendor/with-store.ts';
import { backup } from './backup.ts';
import { findInstallation } from './installation.ts';
import { restoreLines } from './report.ts';
import { restore } from './restore.ts';
import { saveReplaced } from './save-replaced.ts';

const masterKey = randomBytes(32);
const uri = freshDatabase();
const cwd = mkdtempSync(join(tmpdir(), 'perennial-replaced-'));
const env = { MONGODB_URI: uri, PERENNIAL_MASTER_KEY: masterKey.toString('base64') };
const options = { cwd, env, file: 'old.backup', log: () => {}, signal: new AbortController().signal };
const store = openStore({ uri, masterKey });
const scope = operatorScope('north');

beforeAll(() => store.ensureIndexes());
afterAll(async () => {
  await store.close();
  rmSync(cwd, { recursive: true, force: true });
});

test('a restore counts the later records, and its copy brings them back', async () => {
  const put = (text: string, customer?: string) =>
    store.attachments.put({ ...scope, customer }, { bytes: Buffer.from(text), type: 'text/plain' });
  await put('unchanged');
  await put('shared later');
  const lost = await put('lost');
  await withClient(uri, (client) =>
    contextOf(client).rows.chunks.deleteOne({ _id: `north/${lost.sha256}/0` }),
  );
  expect(await backup(options)).toMatchObject({ incomplete: true });
  await put('shared later', 'acme');
  const { sha256 } = await put('later');

  const result = await restore(options);
  expect(result.later).toEqual([{ tenant: 'north', type: 'attachment', added: 1, changed: 1 }]);
  expect(dirname(result.copy.file)).toBe(cwd);
  expect(restoreLines(result).join('\n')).toMatch(/saved in .*replaced-.*1 added.*The backup is incomplete/s);
  expect(await store.attachments.get(scope, sha256)).toBeUndefined();

  expect((await restore({ ...options, file: result.copy.file, copy: false })).copy).toBeUndefined();
  await expect(restore({ ...options, copyTo: 'old.backup/not-a-folder' })).rejects.toThrow(
    'Nothing was replaced',
  );
  expect(String((await store.attachments.get(scope, sha256))?.bytes)).toBe('later');
}, 240_000);

test('a store of a newer release is saved, and a damaged Temporal database does not prevent that', async () => {
  const temporalFile = join(cwd, 'temporal.db');
  writeFileSync(temporalFile, 'not a database'.repeat(100));
  await withClient(uri, (client) =>
    contextOf(client).rows.storeInfo.updateOne(
      { _id: 'store' },
      { $set: { format: 99, oldestCompatible: 99 } },
    ),
  );
  const warnings: string[] = [];
  const copy = await saveReplaced({ ...findInstallation(options), temporalFile }, uri, options, (text) =>
    warnings.push(text),
  );
  expect([copy?.temporal, warnings]).toEqual([false, [expect.stringContaining('lacks Temporal')]]);
});
