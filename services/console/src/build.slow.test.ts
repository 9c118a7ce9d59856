import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { built, ensureBuilt } from './build.ts';

const folder = join(built, 'static');
const read = (name) => readFileSync(join(folder, name), 'utf8');

test('the entry and the texts of a language load without the shared chunk', async () => {
  await ensureBuilt();
  const scripts = readdirSync(folder).filter((name) => name.endsWith('.js'));
  const languages = scripts.filter((name) => read(name).includes('"adminTab.people":'));
  expect(languages).toHaveLength(2);
  const [, entry] = /src="\/static\/(.+?\.js)"/.exec(readFileSync(join(built, 'index.html'), 'utf8'));
  const needed = new Set([entry, ...languages]);
  for (const name of needed)
    for (const [, imported] of read(name).matchAll(/(?:from|import)"\.\/(.+?)"/g)) needed.add(imported);
  const shared = scripts.filter((name) => name.startsWith('shared-'));
  expect(shared).not.toEqual([]);
  expect(shared.filter((name) => needed.has(name))).toEqual([]);
});
