/** The quick check of the package. test/e2e/package.soak.test.ts installs and runs the real tarball. */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { services } from '@perennial/devstack/services';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Bundled, bundle, copyAssets } from './bundle.ts';

type Manifest = { dependencies?: Record<string, string>; devDependencies?: Record<string, string> };

const root = rootOf();
const folder = mkdtempSync(join(tmpdir(), 'bundle-'));
const dist = join(folder, 'dist');
const manifestAt = (path: string): Manifest => JSON.parse(readFileSync(join(root, path), 'utf8'));
const { dependencies = {} } = manifestAt('package.json');
let bundled: Bundled;

beforeAll(async () => {
  bundled = await bundle(root, dist);
});
afterAll(() => rmSync(folder, { recursive: true }));

const cli = (...args: string[]): string =>
  execFileSync(process.execPath, [join(dist, 'packages/cli/src/main.js'), ...args], {
    cwd: folder,
    encoding: 'utf8',
  });

test('the bundled CLI runs outside the checkout and finds its examples', () => {
  expect(cli('register', 'example')).toBe(
    readFileSync(join(root, 'packages/cli/examples/sites.yaml'), 'utf8'),
  );
});

test("a user's program imports the API client, and the compiler checks its requests", () => {
  const project = join(folder, 'project');
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  symlinkSync(folder, join(project, 'node_modules/perennial'));
  writeFileSync(join(folder, 'package.json'), readFileSync(join(root, 'package.json')));
  const program = (field: string) => `import { createClient, type Ticket } from 'perennial/client';
    const fetch = async (url: string) => Response.json({ title: url });
    const api = createClient({ baseUrl: 'http://intake', fetch });
    const ticket: Ticket = await api.get('/v1/tickets/{no}', { params: { no: 'T-1' } });
    console.log(ticket.${field});`;
  const run = (field: string, ...args: string[]) => {
    writeFileSync(join(project, 'main.mts'), program(field));
    return spawnSync(process.execPath, [...args, 'main.mts'], { cwd: project, encoding: 'utf8' }).stdout;
  };
  const tsc = [join(root, 'node_modules/typescript/bin/tsc'), '--noEmit', '--strict', '--module', 'nodenext'];
  expect(run('title')).toBe('http://intake/v1/tickets/T-1\n');
  expect(run('title', ...tsc)).toBe('');
  expect(run('titel', ...tsc)).toContain("Property 'titel' does not exist");
});

test('its default data folder is in the current folder', () => {
  expect(cli('down')).toContain(join(folder, '.devstack'));
});

test('the CLI starts without loading the large libraries', () => {
  const main = join(dist, 'packages/cli/src/main.js');
  const loaded = new Set([main]);
  for (const file of loaded)
    for (const [, path = ''] of readFileSync(file, 'utf8').matchAll(/^import .*"(\.[^"]+)";$/gm))
      loaded.add(join(file, '..', path));
  expect(loaded.size).toBeGreaterThan(1);
  // The commands and their messages are about 850 kB. Zod would add 250 kB and the Temporal polyfill 180 kB:
  // import such modules with `await import()` in the command that needs them.
  expect([...loaded].reduce((sum, file) => sum + statSync(file).size, 0)).toBeLessThan(980_000);
});

test('every program that is started by its path is there', () => {
  const programs = [
    'packages/devstack/src/background-main',
    'packages/devstack/src/mail/main',
    'packages/devstack/src/temporal-ui/main',
  ];
  for (const path of [...programs, 'packages/temporal/src/codec/failure-converter'])
    expect(existsSync(join(dist, `${path}.js`)), path).toBe(true);
});

test('every file beside the shipped sources that is not code is in the package', () => {
  const files = globSync('{packages,services,workflows}/*/src/**/*.*', {
    cwd: root,
  }).filter(
    (path) => !/\.(m?ts|tsx|mjs)$|tsconfig|README|\/(testing|testkit|web|histories|__\w+__)\//.test(path),
  );
  expect(files).toContain('packages/features/src/platform/audit/bundle/verify.py');
  expect(files.filter((path) => !existsSync(join(dist, path)))).toEqual([]);
});

test('a file that a module reads and no pattern ships fails the build', () => {
  expect(() => copyAssets(root, join(folder, 'empty'), bundled.referenced, [])).toThrow(/lacks .*steps\.sh/);
});

test('the package depends on what the bundle imports, in the versions that the workspaces are tested with', () => {
  expect(Object.keys(dependencies)).toEqual(expect.arrayContaining(bundled.imported));
  expect(bundled.imported).toContain('@temporalio/worker');
  const workspaces = globSync('{packages,services,workflows,deploy}/*/package.json', { cwd: root }).map(
    manifestAt,
  );
  for (const [name, version] of Object.entries(dependencies))
    expect([...new Set(workspaces.flatMap((one) => one.dependencies?.[name] ?? []))], name).toEqual([
      version,
    ]);
});

test('the services load with only the declared dependencies, and get as far as reading their settings', () => {
  for (const name of Object.keys(dependencies)) {
    mkdirSync(dirname(join(dist, 'node_modules', name)), { recursive: true });
    symlinkSync(join(root, 'node_modules', name), join(dist, 'node_modules', name));
  }
  // The console needs no settings, and would start.
  for (const { main } of services.filter(({ name }) => name !== 'console')) {
    const program = join(dist, main.replace(/ts$/, 'js'));
    const { stderr } = spawnSync(process.execPath, [program], { env: {}, encoding: 'utf8' });
    expect(stderr, main).toContain('MONGODB_URI');
  }
});
