/** `perennial storage` as a process, on SeaweedFS. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { rootOf } from '@perennial/devstack/here';
import { openStore } from '@perennial/features/open-store';
import { checkBucket } from '@perennial/operator/doctor/bucket';
import { operatorScope } from '@perennial/operator/vendor/with-store';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { startS3, type TestS3 } from '@perennial/testkit/stack/s3';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { terminal } from '../../testing/terminal.ts';

const files = 100;
const masterKey = randomBytes(32);
const env = { MONGODB_URI: freshDatabase(), PERENNIAL_MASTER_KEY: masterKey.toString('base64') };
const store = openStore({ uri: env.MONGODB_URI, masterKey });
let s3: TestS3;

const start = (...args: string[]) =>
  spawn(process.execPath, [join(rootOf(), 'packages/cli/bin/perennial.mjs'), 'storage', ...args], { env });
const run = async (...args: string[]) => {
  const child = start(...args);
  if (args[0] === 'connect') child.stdin.end(`${s3.settings.secretAccessKey}\n`);
  const [[code], out, err] = await Promise.all([once(child, 'exit'), text(child.stdout), text(child.stderr)]);
  return { code, output: out + err };
};
const doctor = () => checkBucket(env.MONGODB_URI, env.PERENNIAL_MASTER_KEY);
const inBucket = async (): Promise<number> => (await store.attachmentStorage.status()).s3.files;

beforeAll(async () => {
  s3 = await startS3();
  await store.ensureIndexes();
  for (let i = 0; i < files; i += 1)
    await store.attachments.put(operatorScope('huaxin'), { bytes: randomBytes(1_000), type: 'image/png' });
}, 300_000);
afterAll(() => Promise.all([store.close(), s3.stop()]));

test('invalid settings are all named', async () => {
  const { code, err } = await terminal()(
    'storage',
    'connect',
    ...s3.connectArgs,
    '--bucket',
    'A',
    '--prefix',
    '../x',
  );
  expect(code).toBe(1);
  expect(err).toMatch(/--bucket needs.*--prefix needs.*secret access key is empty/s);
});

test('a move that is killed loses nothing, and the next one finishes it', async () => {
  expect(await doctor()).toEqual({ status: 'ok', detail: 'none; attachments are in MongoDB' });
  expect(await run('connect', ...s3.connectArgs)).toEqual({
    code: 0,
    output: expect.stringContaining('move --to s3'),
  });
  const child = start('move', '--to', 's3');
  await expect.poll(inBucket, { timeout: 60_000, interval: 20 }).toBeGreaterThan(0);
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(await inBucket()).toBeLessThan(files);
  expect(await store.attachmentStorage.verify()).toMatchObject({ files, damaged: [] });
  // The running services do this for the transactions of a killed process.
  const aborting = setInterval(() => void store.abortAbandoned(), 500);
  const resumed = await run('move', '--to', 's3').finally(() => clearInterval(aborting));
  expect(resumed).toEqual({ code: 0, output: expect.stringContaining('Attachments moved') });
  expect(await inBucket()).toBe(files);
  expect(await doctor()).toMatchObject({ status: 'ok', detail: expect.stringContaining('hash: 5') });
}, 180_000);

test('verify and doctor fail once the objects are gone', async () => {
  const { Entries } = await (
    await fetch(`${s3.filerUrl}/`, { headers: { accept: 'application/json' } })
  ).json();
  for (const { FullPath } of Entries)
    await fetch(new URL(`${FullPath}?recursive=true`, s3.filerUrl), { method: 'DELETE' });
  expect(await run('verify')).toEqual({
    code: 1,
    output: expect.stringContaining(`corrupted attachments: ${files}`),
  });
  expect(await doctor()).toMatchObject({
    status: 'failed',
    detail: expect.stringContaining('is missing from S3'),
  });
});
