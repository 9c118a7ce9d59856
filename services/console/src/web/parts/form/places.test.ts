import { expect, test } from 'vitest';
import { placeAt, placeOfKey } from './places.ts';

const places = ['name', 'tables', 'exclude', 'select.sites', 'cutover.freezeMs'].map((name) => ({
  name,
  label: name,
}));

test.each([
  ['/select/sites/2', 'select.sites'],
  ['/select', 'select.sites'],
  ['/tables/0/name', 'tables'],
  ['/cutover/freeze', undefined],
  ['', undefined],
])('a finding at "%s" links to %s', (path, name) => {
  expect(placeAt(places, path)?.name).toBe(name);
});

test.each([
  ['exclude', 'exclude'],
  ['freezeMs', 'cutover.freezeMs'],
  ['freeze', undefined],
  ['name', undefined],
])('the quoted key %s links to %s', (key, name) => {
  expect(placeOfKey(places, key)?.name).toBe(name);
});
