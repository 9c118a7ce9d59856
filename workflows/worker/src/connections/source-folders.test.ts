import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { openSource } from '@perennial/connectors/database/open-source';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { checkSourcePath, parseSourceFolders } from './source-folders.ts';

let root = '';
beforeEach(() => {
  root = mkdtempSync(`${tmpdir()}/folders-`);
  for (const name of ['src', 'src-private']) {
    mkdirSync(`${root}/${name}`);
    writeFileSync(`${root}/${name}/${name}.csv`, 'a,b\n1,2\n');
  }
});
afterEach(() => rmSync(root, { recursive: true }));

const tablesIn = async (path, allowed = `north=${root}`, own = []) => {
  const rules = { allowed: parseSourceFolders(allowed), own: own.map((name) => `${root}/${name}`) };
  const source = await openSource({ kind: 'files', connection: 'secret:OLD' }, () =>
    checkSourcePath(`${root}/${path}`, 'north', rules),
  );
  return (await source.introspect()).tables.map(({ name }) => name);
};

test.each(['link.csv', 'src.columns'])('%s may not link out of the folder', async (name) => {
  symlinkSync('../src-private/src-private.csv', `${root}/src/${name}`);
  await expect(tablesIn('src')).rejects.toThrow(`${name} is a link`);
});

test('a link within the folder is read, and one that is no table is ignored', async () => {
  symlinkSync('src.csv', `${root}/src/link.csv`);
  symlinkSync('../src-private', `${root}/src/notes`);
  expect(await tablesIn('src', `north=${root}/src`)).toEqual(['link', 'src']);
});

test('an empty setting allows no folder', async () => {
  await expect(tablesIn('src', '')).rejects.toThrow('PERENNIAL_SOURCE_FOLDERS');
});

test('an entry without a vendor gives each vendor only its own subfolder', async () => {
  for (const vendor of ['north', 'south']) cpSync(`${root}/src`, `${root}/${vendor}/k3`, { recursive: true });
  expect(await tablesIn('north/k3', root)).toEqual(['src']);
  for (const path of ['south/k3', 'src', ''])
    await expect(tablesIn(path, root)).rejects.toThrow('PERENNIAL_SOURCE_FOLDERS');
});

test('a path with .. is refused', async () => {
  await expect(tablesIn('src/../src-private')).rejects.toThrow('".."');
});

test.each(['src-private', 'src/out', 'missing'])('%s is outside the vendor’s folders', async (path) => {
  symlinkSync('../src-private', `${root}/src/out`);
  await expect(tablesIn(path, `${root}/src, south=${root}`)).rejects.toThrow('PERENNIAL_SOURCE_FOLDERS');
});

test('Perennial’s own data is refused inside an allowed folder, also through a link', async () => {
  const own = ['src-private'];
  await expect(tablesIn('src-private', undefined, own)).rejects.toThrow('own data');
  expect(await tablesIn('', undefined, own)).toEqual([]);
  symlinkSync('src-private/src-private.csv', `${root}/link.csv`);
  await expect(tablesIn('', undefined, own)).rejects.toThrow('own data');
});
