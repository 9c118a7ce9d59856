import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import type { Lock } from '@perennial/devstack/lockfile/complete';
import { expect, test } from 'vitest';
import { sbomOf } from './sbom.ts';
import { shrinkwrapOf } from './shrinkwrap.ts';

const lock: Lock = JSON.parse(readFileSync(join(rootOf(), 'package-lock.json'), 'utf8'));
const licences = `# Licenses\n\n## react - ${lock.packages['node_modules/react']?.version} (MIT)\n`;

test('the shrinkwrap pins indirect dependencies by hash, and has no development tool or workspace', () => {
  const { packages } = shrinkwrapOf(lock);
  expect(packages['node_modules/asn1']).toMatchObject({
    integrity: expect.stringMatching(/^sha512-/),
    optional: undefined,
  });
  expect(packages['node_modules/cpu-features']?.optional).toBe(true);
  expect(Object.keys(packages).filter((path) => /vitest|perennial|^packages/.test(path))).toEqual([]);
});

test('the SBOM lists each package once, with every way in which it is delivered', () => {
  const { components } = sbomOf(lock, ['node_modules/hono', 'node_modules/@temporalio/common'], licences);
  const deliveries = (wanted: string) =>
    components
      .filter(({ name }) => name === wanted)
      .map(({ properties }) => properties?.map(({ value }) => value).join());
  expect(['hono', 'react', 'asn1', '@temporalio/common', 'vitest'].map(deliveries)).toEqual([
    ['bundled'],
    ['console'],
    ['installed'],
    expect.arrayContaining(['bundled,installed']),
    [],
  ]);
});

test('a package that cannot be identified fails the build', () => {
  expect(() => sbomOf(lock, ['node_modules/unlocked'], licences)).toThrow('not in package-lock.json');
  expect(() => sbomOf(lock, [], '## react - 0.0.1 (MIT)')).toThrow('not in package-lock.json');
  expect(() => sbomOf(lock, [], '')).toThrow('lists no package');
  expect(() => shrinkwrapOf({ packages: { '': { dependencies: { ssh2: '1' } } } })).toThrow('lacks ssh2');
});

test('all workspaces have the version of the package', () => {
  const own = Object.entries(lock.packages).filter(
    ([path, { version }]) => version && !path.includes('node_modules'),
  );
  expect(new Set(own.map(([, { version }]) => version)).size).toBe(1);
});
