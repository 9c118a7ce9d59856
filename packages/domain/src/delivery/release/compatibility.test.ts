import { expect, test } from 'vitest';
import { compatibilityOf } from './compatibility.ts';
import type { Release, SiteInventory } from './rules.ts';
import { anInventory, aRelease } from './testing/a-release.ts';

const found = (release: Partial<Release>, site: Partial<SiteInventory> = {}): string[] =>
  compatibilityOf(aRelease(release), anInventory(site)).map(({ level, code }) => `${level} ${code}`);

test('a site that has all it takes has no finding', () => {
  const release = {
    platforms: [{ name: 'postgresql', range: '>=14' }],
    interfaces: [{ name: 'MES', range: '^2.0.0' }],
    dependsOn: [{ product: 'portal', range: '>=3.0.0' }],
    training: ['lots'],
  };
  const site = {
    installed: [
      { product: 'erp', version: '1.2.0' },
      { product: 'portal', version: '3.1.0' },
    ],
    platforms: [{ name: 'postgresql', version: 'PostgreSQL 16.3 (Debian)' }],
    interfaces: [{ id: 'acme-mes', kind: 'MES', version: '2.4' }],
    customizations: [{ id: 'labels', name: 'Labels', product: 'erp', worksWith: '>=1.0.0 <2.0.0' }],
    courses: ['lots'],
  };
  expect(found(release, site)).toEqual([]);
});

test.each<[string, Partial<Release>, Partial<SiteInventory>, string[]]>([
  ['a withdrawn release', { state: 'withdrawn' }, {}, ['error state']],
  ['a draft', { state: 'draft' }, {}, ['error state']],
  ['a product that is not there', {}, { installed: [] }, ['error installed']],
  ['the same version', {}, { installed: [{ product: 'erp', version: '1.3.0' }] }, ['error installed']],
  ['too old a version', {}, { installed: [{ product: 'erp', version: '0.9.0' }] }, ['error from']],
  ['a newer version', {}, { installed: [{ product: 'erp', version: '1.4.0' }] }, ['error from']],
  ['an unknown platform', { platforms: [{ name: 'debian', range: '>=12' }] }, {}, ['error platform']],
  [
    'an old platform',
    { platforms: [{ name: 'debian', range: '>=12' }] },
    { platforms: [{ name: 'debian', version: '11.9' }] },
    ['error platform'],
  ],
  ['a missing product', { dependsOn: [{ product: 'portal', range: '*' }] }, {}, ['error dependency']],
  ['a missing course', { training: ['lots'] }, {}, ['error training']],
  [
    'an interface nobody spoke of',
    {},
    { interfaces: [{ id: 'acme-mes', kind: 'MES' }] },
    ['warning interface'],
  ],
  [
    'an interface of unknown version',
    { interfaces: [{ name: 'MES', range: '>=2' }] },
    { interfaces: [{ id: 'acme-mes', kind: 'MES' }] },
    ['warning interface'],
  ],
  [
    'an interface that is too old',
    { interfaces: [{ name: 'MES', range: '>=2' }] },
    { interfaces: [{ id: 'acme-mes', kind: 'MES', version: '1.9' }] },
    ['error interface'],
  ],
  [
    'a customization nobody tried',
    {},
    { customizations: [{ id: 'labels', name: 'Labels', product: 'erp' }] },
    ['warning customization'],
  ],
  [
    'a customization that ends before',
    {},
    { customizations: [{ id: 'labels', name: 'Labels', product: 'erp', worksWith: '<1.3.0' }] },
    ['error customization'],
  ],
])('%s is found', (_, release, site, expected) => {
  expect(found(release, site)).toEqual(expected);
});

test('every reason comes at once, each with what to do', () => {
  const release = aRelease({
    state: 'withdrawn',
    platforms: [{ name: 'postgresql', range: '>=17' }],
    dependsOn: [{ product: 'portal', range: '>=3' }],
    training: ['lots'],
  });
  const site = anInventory({
    installed: [{ product: 'erp', version: '0.1.0' }],
    platforms: [{ name: 'postgresql', version: '16.3' }],
  });
  const findings = compatibilityOf(release, site);
  expect(findings.map(({ code }) => code)).toEqual(['state', 'from', 'platform', 'dependency', 'training']);
  for (const { message, remedy } of findings)
    expect(Math.min(message.length, remedy.length)).toBeGreaterThan(5);
});

test('a candidate of a release counts among the versions around it', () => {
  expect(found({}, { installed: [{ product: 'erp', version: '1.2.0-rc.1' }] })).toEqual([]);
});
