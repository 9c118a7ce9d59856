import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { masterKeyId, masterKeyRing } from '@perennial/store/platform/master-key/ring';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readArchive, writeArchive } from './archive.ts';

const dir = mkdtempSync(join(tmpdir(), 'perennial-archive-'));
const masterKey = randomBytes(32);
const texts = ['拣货单为空 picking list empty', 'no orders since 08:40'];
let whole: Buffer;

beforeAll(async () => {
  await using file = await open(join(dir, 'whole'), 'w');
  const archive = await writeArchive(file, masterKey);
  for (const text of texts)
    await archive.add({ type: 'documents', collection: 'tickets' }, Buffer.from(text));
  await archive.end();
  whole = readFileSync(join(dir, 'whole'));
});
afterAll(() => rmSync(dir, { recursive: true }));

const read = async (bytes: Buffer, key = masterKey): Promise<string[]> => {
  writeFileSync(join(dir, 'read'), bytes);
  await using file = await open(join(dir, 'read'));
  return await Array.fromAsync(readArchive(file, 'the file', key), ({ payload }) => String(payload));
};

test('what was written is read back, and cannot be read without the key', async () => {
  expect(await read(whole)).toEqual(texts);
  expect(whole.includes('tickets') || whole.includes('picking')).toBe(false);
  await expect(read(whole, randomBytes(32))).rejects.toThrow('another master key');
});

test('the refusal names the key that is needed, and a file without a key id is still read', async () => {
  const id = masterKeyId(masterKey);
  await expect(read(whole, randomBytes(32))).rejects.toHaveProperty('remedy', expect.stringContaining(id));
  const firstVersion = Buffer.from(whole.toString('latin1').replace(`2\n${id}`, '1\n'), 'latin1');
  expect(await read(firstVersion, masterKeyRing([randomBytes(32), masterKey]))).toEqual(texts);
});

test('a file cut off at any byte is refused', async () => {
  for (let length = 0; length < whole.length; length += 1)
    await expect(read(whole.subarray(0, length))).rejects.toThrow(/is incomplete|is not a Perennial backup/);
});

test('a file with any byte changed is refused with a remedy', async () => {
  for (let at = 0; at < whole.length; at += 1) {
    const changed = Buffer.from(whole);
    changed.writeUInt8(changed.readUInt8(at) ^ 1, at);
    await expect(read(changed)).rejects.toHaveProperty('remedy');
  }
});
