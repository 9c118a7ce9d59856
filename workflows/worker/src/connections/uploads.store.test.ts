import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sendInParts, uploadLimits } from '@perennial/domain/delivery/migration/upload/parts';
import { partQuery } from '@perennial/domain/delivery/migration/upload/schema';
import { systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, expect, test } from 'vitest';
import { uploadCache } from './uploads.ts';

const store = openStore({ uri: freshDatabase(), masterKey: randomBytes(32) });
const uploads = store.sourceUploads;
const root = mkdtempSync(join(tmpdir(), 'uploads-'));
const cache = uploadCache(uploads, root);
const scope = { tenant: 'north', actor: systemActor, requestId: 'test' };
afterAll(async () => {
  await store.close();
  rmSync(root, { recursive: true });
});

const send = (upload, name, content) =>
  sendInParts(name, new Blob([content]), async (query, part) =>
    uploads.putPart(scope, { ...query, upload }, Buffer.from(await part.arrayBuffer())),
  );
const read = async (upload, name) => readFileSync(join(await cache.folderOf('north', upload), name));

test('a worker reads the current files of its vendor’s upload, until they are removed', async () => {
  const content = randomBytes(uploadLimits.partBytes + 1);
  const first = await send('old', '物料.csv', content);
  await send('old', 'empty.csv', '');
  expect((await read('old', '物料.csv')).equals(content)).toBe(true);
  expect(await read('old', 'empty.csv')).toHaveLength(0);
  await expect(cache.folderOf('south', 'old')).rejects.toThrow('does not exist');

  const second = await send('old', '物料.csv', 'newer');
  expect(`${await read('old', '物料.csv')}`).toBe('newer');
  const folder = await cache.folderOf('north', 'old');
  await uploads.remove(scope, 'old', 'migrated');
  await expect(read('old', '物料.csv')).rejects.toThrow('does not exist');
  for (const file of [first, second]) {
    expect(Buffer.concat(await Array.fromAsync(await uploads.read('north', file)))).toHaveLength(0);
    const { items } = await store.audit.stream(scope, `upload/${file.id}`, { limit: 9 });
    expect(items.map(({ action }) => action)).toEqual(['upload.started', 'upload.stored', 'upload.removed']);
  }
  await cache.sweep(Date.now());
  expect(existsSync(folder)).toBe(true);
  await cache.sweep(Date.now() + 90_000_000);
  expect(existsSync(folder)).toBe(false);
});

test('an incomplete or damaged file is not read, and two uploads of one name do not mix', async () => {
  const { partBytes } = uploadLimits;
  const part = { upload: 'cut', name: 'a.csv', bytes: partBytes + 1, offset: 0 };
  const { id } = await uploads.putPart(scope, part, Buffer.alloc(partBytes));
  await expect(read('cut', 'a.csv')).rejects.toThrow('a.csv is incomplete');
  await send('cut', 'a.csv', 'a');
  await expect(uploads.putPart(scope, { ...part, id, offset: partBytes }, Buffer.alloc(1))).rejects.toThrow(
    'replaced',
  );
  const damaged = uploadCache({ list: uploads.list, read: async () => [Buffer.from('b')] }, root);
  await expect(damaged.folderOf('north', 'cut')).rejects.toThrow('damaged');
});

test.each(['../a.csv', 'a/b.csv', 'a\\b.csv', '..', '', '表'.repeat(70)])('%j is not a file name', (name) => {
  expect(partQuery.safeParse({ upload: 'old', name, bytes: 1 }).success).toBe(false);
});
