/** Against the real embedded server of format 1. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openStore } from '@perennial/features/open-store';
import mongoose from 'mongoose';
import { expect, onTestFinished, test, vi } from 'vitest';
import { withLocalStore } from '../daemons/store.ts';
import { rootOf } from '../here.ts';
import { masterKeyOf } from '../master-key.ts';
import { randomBase } from '../ports.ts';
import { endOrphans } from '../process/registry.ts';
import { withChildren } from '../process/with-children.ts';
import { localStoreUri } from '../ready.ts';
import { carryOver } from './carry-over.ts';
import { formerStoreSpec } from './former-store.ts';

const rows = Array.from({ length: 3_000 }, (_, i) => ({
  _id: `row-${i}`,
  text: `拣货单 ${i}`,
  at: new Date(i),
}));
const { signal } = new AbortController();

const withRows = async <T>(
  uri: string,
  work: (collection: mongoose.mongo.Collection<(typeof rows)[0]>) => Promise<T>,
) => {
  const client = new mongoose.mongo.MongoClient(uri);
  return work(client.db().collection('rows')).finally(() => client.close());
};

const aFolder = async () => {
  const dir = mkdtempSync(join(tmpdir(), 'carry-over-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const lines: string[] = [];
  const place = { root: rootOf(), dir, env: {} };
  return {
    dir,
    lines,
    place,
    port: (await randomBase()) + 7,
    log: (line: string) => void lines.push(line),
    signal,
  };
};

test('a wrong key and a kill halfway lose nothing, and the next start completes the move', async () => {
  const folder = await aFolder();
  const { dir, place, port, lines } = folder;
  const masterKey = Buffer.from(masterKeyOf(dir), 'base64');
  const former = await formerStoreSpec(place, { path: join(dir, 'store'), scratch: dir, port });
  const checkpoint = await withChildren(dir, [former], signal, async () => {
    await withRows(localStoreUri(port), async (collection) => {
      await collection.insertMany(rows);
      await collection.createIndex({ text: 1 }, { unique: true });
    });
    const store = openStore({ uri: localStoreUri(port), masterKey });
    const key = await store.seals.key('north', masterKey);
    await store.seals.seal('north', key, { holder: 'test', leaseMs: 1_000 });
    return store.seals.checkpoint('north').finally(() => store.close());
  });

  const wrongKey = { ...place, env: { PERENNIAL_MASTER_KEY: Buffer.alloc(32).toString('base64') } };
  await expect(carryOver({ ...folder, place: wrongKey })).rejects.toMatchObject({
    message: expect.stringContaining('is unchanged'),
    detail: expect.stringContaining('master key does not open'),
  });
  rmSync(join(dir, 'mongodb.part'), { recursive: true });

  const script = join(import.meta.dirname, '..', 'testing', 'carry-over.ts');
  const moving = spawn(process.execPath, [script, dir, `${port}`], { stdio: 'inherit' });
  // Written when the new server accepts writes, which is when copying begins.
  const copying = join(dir, 'mongodb.part', 'written-by.json');
  await vi.waitUntil(() => existsSync(copying), { timeout: 50_000, interval: 10 });
  moving.kill('SIGKILL');
  await once(moving, 'exit');
  expect(existsSync(join(dir, 'mongodb'))).toBe(false);
  expect(await endOrphans(dir, 5_000)).toEqual(['formerStore', 'store']);

  await withLocalStore(folder, async (uri) => {
    expect(await withRows(uri, (collection) => collection.find().sort({ at: 1 }).toArray())).toEqual(rows);
    expect(await withRows(uri, (collection) => collection.indexExists('text_1'))).toBe(true);
    const store = openStore({ uri, masterKey });
    const key = await store.seals.key('north', masterKey);
    const finding = await store.seals.verify('north', key, checkpoint).finally(() => store.close());
    expect(finding).toEqual({ size: 1, unsealed: 0, restores: [], checkpoint });
  });
  expect(lines.join('\n')).toMatch(/Moved and compared 30\d\d documents; verified 1 audit events/);
  expect(statSync(join(dir, 'store.format-1')).isDirectory()).toBe(true);
  expect(statSync(join(dir, 'store')).isFile()).toBe(true);

  // The data folder also opens on another port.
  const count = (uri: string) => withRows(uri, (collection) => collection.countDocuments());
  expect(await withLocalStore({ ...folder, port: port + 1 }, count)).toBe(rows.length);
}, 120_000);

test('a store of format 1 beside an unrelated MongoDB store is refused, not hidden', async () => {
  const folder = await aFolder();
  for (const name of ['store', 'mongodb']) mkdirSync(join(folder.dir, name));
  await expect(carryOver(folder)).rejects.toThrow('two unrelated stores');
});
