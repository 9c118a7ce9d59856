import { expect, test } from 'vitest';
import { componentChanges } from './changes.ts';
import { readSbom } from './read.ts';

const read = (document: unknown) => readSbom(new TextEncoder().encode(JSON.stringify(document)));
const componentsOf = (document: unknown) => {
  const found = read(document);
  if ('errors' in found) throw new Error(JSON.stringify(found.errors));
  return found.sbom.components;
};

const cyclonedx = (...components: object[]) => ({ bomFormat: 'CycloneDX', specVersion: '1.6', components });
const spdx = (...packages: object[]) => ({
  spdxVersion: 'SPDX-2.3',
  documentDescribes: ['SPDXRef-erp'],
  packages: [{ SPDXID: 'SPDXRef-erp', name: 'erp', versionInfo: '1.3.0' }, ...packages],
});

test('what was added, removed and updated is told by package, in whichever format', () => {
  const before = cyclonedx(
    { name: 'hono', version: '4.12.0', purl: 'pkg:npm/hono@4.12.0' },
    { group: '@types', name: 'node', version: '24.0.0', purl: 'pkg:npm/%40types/node@24.0.0' },
    { name: 'openssl', version: '3.5.0', components: [{ name: 'zlib', version: '1.3' }] },
  );
  const purl = (of: string) => ({ externalRefs: [{ referenceType: 'purl', referenceLocator: of }] });
  const after = spdx(
    { SPDXID: 'a', name: 'hono', versionInfo: '4.13.1', ...purl('pkg:npm/hono@4.13.1?x=1') },
    { SPDXID: 'b', name: '@types/node', versionInfo: '24.0.0', ...purl('pkg:npm/%40types/node@24.0.0') },
    { SPDXID: 'c', name: 'openssl', versionInfo: '3.5.0' },
    { SPDXID: 'd', name: 'zod', versionInfo: '4.0.0' },
  );
  expect(componentChanges(componentsOf(before), componentsOf(after))).toEqual({
    added: [{ name: 'zod', version: '4.0.0' }],
    removed: [{ name: 'zlib', version: '1.3' }],
    updated: [{ name: 'hono', from: '4.12.0', to: '4.13.1' }],
  });
});

test('a component that is there twice changes when one of its versions does', () => {
  const of = (...versions: string[]) => versions.map((version) => ({ id: 'a', name: 'a', version }));
  expect(componentChanges(of('1', '2'), of('2', '1')).updated).toEqual([]);
  expect(componentChanges(of('1', '2'), of('2')).updated).toEqual([{ name: 'a', from: '1, 2', to: '2' }]);
});

test.each<[string, unknown, string[]]>([
  ['another document', { dependencies: {} }, [' sbom']],
  ['no object', 'CycloneDX', [' sbom']],
  ['SPDX 3', { ...spdx(), spdxVersion: 'SPDX-3.0' }, ['/spdxVersion']],
  ['no components', { ...cyclonedx(), components: undefined }, ['/components']],
  ['a component without a name', cyclonedx({ version: '1' }), ['/components/0/name']],
])('%s is refused with its place', (_, document, expected) => {
  const found = read(document);
  const errors = 'errors' in found ? found.errors : [];
  expect(errors.map(({ path, code }) => (path === '' ? ` ${code}` : path))).toEqual(expected);
});
