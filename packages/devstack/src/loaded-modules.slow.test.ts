/** One static import can add tens of megabytes to a process for as long as it runs. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { entryPoint } from './here.ts';
import { services } from './services.ts';

const listModules = `import { registerHooks } from 'node:module';
  const loaded = new Set();
  registerHooks({ load: (url, context, next) => (loaded.add(url.match(/.*node_modules.((@[^/]+.)?[^/]+)/)?.[1]), next(url, context)) });
  process.on('exit', () => console.log(JSON.stringify([...loaded])));
  await import(process.argv[1]);`;

/** Without settings, a service exits once its modules are loaded. */
const packagesOf = (path) =>
  JSON.parse(
    spawnSync(process.execPath, ['--input-type=module', '-e', listModules, entryPoint(path)], { env: {} })
      .stdout,
  );

test('the supervisor loads no client of MongoDB or Temporal', () => {
  const loaded = packagesOf('packages/devstack/src/up.ts');
  expect(loaded).toContain('@temporalio/envconfig');
  expect(loaded.filter((name) => ['mongodb', '@temporalio/client', 'zod'].includes(name))).toEqual([]);
});

const rarelyUsed = [
  'playwright-core',
  'subset-font',
  'ssh2',
  'mysql2',
  'undici',
  '@simplewebauthn/server',
  'kysely',
  'mongoose',
];

test.each(services.filter(({ name }) => name !== 'console'))(
  '$name loads rarely used libraries on demand',
  ({ main }) => {
    const loaded = packagesOf(main);
    expect(loaded).toContain('mongodb');
    expect(loaded.filter((name) => rarelyUsed.includes(name))).toEqual([]);
  },
);
