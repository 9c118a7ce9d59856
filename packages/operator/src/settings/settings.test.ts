import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { settingsIn } from '@perennial/devstack/kept-settings';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { planServe } from '../run/plan.ts';
import { catalogueOf, cliSettings, serviceSettings } from './catalogue.ts';
import { settingsFiles } from './render.ts';

const read = (path: string): string => readFileSync(join(rootOf(), path), 'utf8');

const stale = (files: Record<string, string>): string[] =>
  Object.keys(files).filter((path) => read(path) !== files[path]);

test('a data folder keeps every setting, except those that the stack decides', () => {
  const names = serviceSettings().map(({ name }) => name);
  const kept = settingsIn(Object.fromEntries(names.map((name) => [name, 'x'])));
  expect(names.filter((name) => !kept[name]).sort()).toEqual([
    'PERENNIAL_MASTER_KEY',
    'PERENNIAL_MASTER_KEY_FILE',
    'PERENNIAL_PRIVATE_FOLDER',
    'PERENNIAL_STAGING_STARTER',
    'PORT',
  ]);
});

test('the settings page and .env.example are current (if not: npm run settings)', () => {
  expect(stale(settingsFiles())).toEqual([]);
});

test('the Chinese settings page has the same settings and defaults (if not: edit it)', () => {
  const defaultsIn = (page: string): [string, string][] =>
    [...read(page).matchAll(/^\| `(\w+)` +\| (`[^`]*`)?/gm)].map(([, name = '', value = '']) => [
      name,
      value,
    ]);
  const english = defaultsIn('docs/operate/configuration.md');
  expect(english).toContainEqual(['LOG_LEVEL', '`info`']);
  expect(defaultsIn('docs/zh-CN/operate/configuration.md')).toEqual(english);
});

test('a changed default makes both stale', () => {
  const changed = serviceSettings().map((one) =>
    one.name === 'LOG_LEVEL' ? { ...one, default: 'warn' } : one,
  );
  expect(stale(settingsFiles(changed))).toHaveLength(2);
});

test('a setting without a description is refused', () => {
  expect(() => catalogueOf({ intake: { NEW: z.string() } })).toThrow('NEW has no description');
});

test('every variable of Perennial that the CLI reads is listed', () => {
  const used = new Set(read('packages/cli-kit/src/env.ts').match(/\b(PERENNIAL|XDG)_[A-Z_]+/g));
  expect(Object.keys(cliSettings)).toEqual(expect.arrayContaining([...used]));
});

test('.env.example is valid once the required values are filled in, also with every default uncommented', () => {
  const required = {
    AUTH_SECRET: 'a'.repeat(32),
    MONGODB_URI: 'mongodb://db.example/perennial',
    PERENNIAL_MASTER_KEY: randomBytes(32).toString('base64'),
    SMTP_URL: 'smtp://mail.example',
  };
  expect(Object.keys(parseEnv(read('.env.example'))).sort()).toEqual(Object.keys(required));
  const all = parseEnv(read('.env.example').replace(/^#(?=[A-Z])/gm, ''));
  expect(all).toMatchObject({ HOST: '127.0.0.1', PERENNIAL_COMMANDS: '{}' });
  expect(planServe('all', { ...all, ...required }).faults).toEqual([]);
});
