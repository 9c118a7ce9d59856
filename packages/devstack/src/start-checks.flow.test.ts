/** The real processes, started with settings that cannot work. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { tmpdir } from 'node:os';
import { promisify } from 'node:util';
import { openStore } from '@perennial/features/open-store';
import { bareDatabase, temporalAddress } from '@perennial/testkit/stack/fresh';
import { beforeAll, expect, test } from 'vitest';
import { environment } from './env.ts';
import { entryPoint } from './here.ts';
import { services } from './services.ts';

const masterKey = randomBytes(32);
const uri = bareDatabase();

beforeAll(async () => {
  const store = openStore({ uri, masterKey });
  await store.ensureIndexes();
  await store.checkSetUp();
  await store.close();
});

const start = (name: string, settings: Record<string, string>) =>
  promisify(execFile)(process.execPath, [entryPoint(services.find((s) => s.name === name)?.main ?? name)], {
    timeout: 50_000,
    env: {
      NODE_COMPILE_CACHE: environment.NODE_COMPILE_CACHE,
      MONGODB_URI: uri,
      PERENNIAL_MASTER_KEY: masterKey.toString('base64'),
      AUTH_SECRET: 'a'.repeat(32),
      TEMPORAL_ADDRESS: temporalAddress().address,
      SMTP_URL: 'smtp://127.0.0.1:9',
      AUDIT_ANCHORS: tmpdir(),
      ...settings,
    },
  });
const refusal = (text: string) => ({ code: 2, stderr: expect.stringContaining(text) });

test.each(['intake', 'notification', 'worker'])('%s refuses a wrong master key', async (name) => {
  const started = start(name, { PERENNIAL_MASTER_KEY: randomBytes(32).toString('base64') });
  await expect(started).rejects.toMatchObject(refusal('PERENNIAL_MASTER_KEY is not the key'));
});

test.each(['intake', 'reporting'])('%s refuses a store that was never set up', async (name) => {
  await expect(start(name, { MONGODB_URI: bareDatabase() })).rejects.toMatchObject(
    refusal('perennial setup'),
  );
});

test('intake refuses a Temporal namespace that does not exist', async () => {
  await expect(start('intake', { TEMPORAL_NAMESPACE: 'typo' })).rejects.toMatchObject(
    refusal('"typo" does not exist'),
  );
});
