import { readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { isSetupFault } from '../source-error.ts';
import { aBacpac, table } from '../testing/bacpac.ts';
import { bacpacSource } from './source.ts';

const model = [table('[dbo].[t]', { id: 'tinyint', note: 'ntext' })];
const spec = { table: 't', columns: ['id', 'note'], key: [] };
const row = '0107 ffffffff';

const readInChunks = async (path, size = 100) => {
  const source = await bacpacSource(path);
  const [end, rows] = [await source.upperBound(spec), []];
  for (let after = ['0']; end && after !== end;) {
    const upTo = (await source.cut(spec, after, end, size)) ?? end;
    for await (const batch of source.read(spec, { after, upTo }, new AbortController().signal))
      batch.each((one) => rows.push(one));
    after = upTo;
  }
  return rows;
};

test.each([1, 2, 3])('chunks of %i rows cover rows that span parts and blocks', async (size) => {
  const parts = [`${row} 0108 0000`, `1000 ${'6100'.repeat(2 ** 19)}`, '0109 00000000'];
  const folder = dirname(aBacpac(model, { 'dbo.t': parts }, 3));
  expect(await readInChunks(folder, size)).toEqual([
    ['7', null],
    ['8', 'a'.repeat(2 ** 19)],
    ['9', ''],
  ]);
});

test.each([
  [{ 'dbo.t': [row] }, 'states 2 rows, but holds 1'],
  [{}, 'states 2 rows, but holds 0'],
  [{ 'dbo.t': [row, '0108 04000000 61'] }, 'ends inside a row'],
  [{ 'dbo.t': [row, '0408000000'] }, 't.id has a length of 4'],
  [{ 'dbo.t': [row, '0108 ffffff7f'] }, 'exceeds 200 MB'],
  [{ 'dbo.t': [row], 'dbo.other': [row] }, 'Data/dbo.other'],
])('%j is refused: %s', async (data, message) => {
  await expect(readInChunks(aBacpac(model, data, 2))).rejects.toThrow(message);
});

test('no changed byte of the file gives other rows, or an error that is not explained', async () => {
  const path = aBacpac(model, { 'dbo.t': [row] }, 1);
  const bytes = readFileSync(path);
  for (let at = 0; at < bytes.length; at += 3) {
    writeFileSync(`${path}.${at}`, bytes.with(at, bytes[at] ^ 0x11));
    const outcome = await readInChunks(`${path}.${at}`).catch((error) => error);
    if (!isSetupFault(outcome)) expect(outcome, `byte ${at}`).toEqual([['7', null]]);
  }
});
