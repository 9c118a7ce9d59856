/** A backup by an account that has only `readWrite`, on a server that keeps snapshots for a few seconds. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { accepts } from '@perennial/devstack/daemons/probe';
import { randomBase } from '@perennial/devstack/ports';
import { ensureProgram } from '@perennial/devstack/programs';
import { openStore } from '@perennial/features/open-store';
import { BSON, MongoClient } from 'mongodb';
import { expect, onTestFinished, test } from 'vitest';
import { collectionsOf } from '../../core/collections.ts';
import { storeFormat } from '../../set-up/format.ts';
import { scopeOf, tenant } from '../erasure/testing/person.ts';
import { dumpStore } from './dump.ts';
import { documentsIn } from './raw-batches.ts';

const patiently = { timeout: 60_000, interval: 200 };

/** Returns the account's connection string. */
const startServer = async (): Promise<string> => {
  const dir = mkdtempSync(join(tmpdir(), 'perennial-window-'));
  const port = await randomBase();
  const host = `127.0.0.1:${port}`;
  writeFileSync(join(dir, 'key'), randomBytes(24).toString('hex'), { mode: 0o600 });
  const args = [
    `--dbpath=${dir}`,
    `--port=${port}`,
    `--keyFile=${join(dir, 'key')}`,
    '--bind_ip=127.0.0.1',
    '--nounixsocket',
    '--replSet=test',
    '--setParameter=minSnapshotHistoryWindowInSeconds=3',
  ];
  const server = spawn(await ensureProgram('mongodb'), args, { stdio: 'ignore' });
  const exited = once(server, 'exit');
  onTestFinished(async () => {
    server.kill('SIGKILL');
    await exited;
    rmSync(dir, { recursive: true });
  });
  await expect.poll(() => accepts(port), patiently).toBe(true);
  await using client = new MongoClient(`mongodb://${host}/admin?directConnection=true`);
  await client.db().command({ replSetInitiate: { _id: 'test', members: [{ _id: 0, host }] } });
  await expect
    .poll(() => client.db().command({ hello: 1 }), patiently)
    .toMatchObject({ isWritablePrimary: true });
  await client.db().command({ createUser: 'root', pwd: 'test', roles: ['root'] });
  await using root = new MongoClient(`mongodb://root:test@${host}/admin?directConnection=true`);
  await root.db('perennial').command({ createUser: 'app', pwd: 'test', roles: ['readWrite'] });
  return `mongodb://app:test@${host}/perennial?directConnection=true`;
};

test('files are copied after the snapshot has expired, and those deleted meanwhile are named', async () => {
  const [uri, masterKey, scope] = [await startServer(), randomBytes(32), scopeOf('adm')];
  await using client = new MongoClient(uri);
  const rows = collectionsOf(client.db());
  await rows.storeInfo.insertOne({ _id: 'store', format: storeFormat });
  await rows.counters.insertOne({ _id: 'tick', value: 0 });
  const store = openStore({ uri, masterKey });
  onTestFinished(() => store.close());
  const put = async (bytes: Buffer): Promise<string> =>
    `${tenant}/${(await store.attachments.put(scope, { bytes, type: 'image/png' })).sha256}`;
  const content = randomBytes(5 << 20);
  const [kept, purged] = [await put(content), await put(randomBytes(9))];
  const parts = ['artefact/a', 'upload/b'].map((key) => `${tenant}/${key}/0`);
  await rows.chunks.insertMany(parts.map((_id) => ({ _id, bytes: Buffer.alloc(0) })));

  const outlastSnapshot = async (): Promise<void> => {
    await using session = client.startSession({ snapshot: true });
    const read = async (): Promise<unknown> => {
      await rows.counters.updateOne({ _id: 'tick' }, { $inc: { value: 1 } });
      return rows.counters.findOne({}, { session }).catch((error) => error.codeName);
    };
    await expect.poll(read, patiently).toBe('SnapshotTooOld');
    await rows.attachments.deleteOne({ _id: purged });
    await rows.chunks.deleteMany({ _id: { $in: [`${purged}/0`, parts[1]] } });
    await put(Buffer.from('newer than the backup'));
  };
  const dumped: Record<string, BSON.Document[]> = { chunks: [], attachments: [] };
  const result = await dumpStore(
    { uri, masterKey },
    {
      manifest: async () => {},
      async documents(collection, bson) {
        if (collection === 'chunks' && dumped.chunks.length === 0) await outlastSnapshot();
        for (const one of documentsIn(bson))
          dumped[collection]?.push(BSON.deserialize(one, { promoteBuffers: true }));
      },
    },
  );
  expect(result).toMatchObject({ deleted: [`${tenant}/upload/b`, purged], damaged: [] });
  expect(dumped.attachments.map(({ _id }) => _id)).toEqual([kept]);
  expect(dumped.chunks.map(({ _id }) => _id)).toEqual([parts[0], `${kept}/0`, `${kept}/1`]);
  expect(Buffer.concat(dumped.chunks.map(({ bytes }) => bytes)).equals(content)).toBe(true);
}, 180_000);
