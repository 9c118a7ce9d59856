import { expect, test } from 'vitest';
import { selectSites } from './select.ts';
import { validPlanFields } from './valid-fields.ts';

const site = (id: string, ring: string, version: string, staging = false) => ({
  id,
  ring,
  staging,
  customer: id.split('-')[0] ?? '',
  installed: [{ product: 'erp', version }],
});
const all = [
  site('acme-sh', 'canary', '1.0.0'),
  site('acme-sz', 'general', '1.0.0'),
  site('bohai-tj', 'canary', '1.1.0'),
  site('bohai-test', 'canary', '1.0.0', true),
];
const release = { product: 'erp', version: '1.1.0' };

test.each([
  ['all that lack it', {}, ['acme-sh', 'acme-sz']],
  ['those in each list', { customers: ['acme'], rings: ['canary'] }, ['acme-sh']],
  ['by name whatever they have', { sites: ['bohai-tj', 'bohai-test'] }, ['bohai-tj', 'bohai-test']],
  ['without exceptions', { customers: ['acme'], except: ['acme-sh'] }, ['acme-sz']],
])('a plan is for %s', (_, select, expected) => {
  expect(selectSites(select, release, all).map(({ id }) => id)).toEqual(expected);
});

test('keeps the valid fields of an invalid plan', () => {
  expect(validPlanFields({ name: 'x', risk: 'none', release, waves: 'all', typo: 1 })).toEqual({
    name: 'x',
    release,
  });
  expect(validPlanFields('no plan')).toEqual({});
});
