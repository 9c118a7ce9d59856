import { expect, test } from 'vitest';
import { notTriedWarnings } from './test-sites.ts';

test('an item that passed at a site is not listed as not tried there', () => {
  const notTried = { a: ['version', 'tables'], signed: ['tables'], b: ['version', 'tables'] };
  const items = Object.entries(notTried).flatMap(([site, ids]) => ids.map((id) => ({ site, id })));
  expect(notTriedWarnings(items).map(({ message }) => message)).toEqual([
    'The site test has not tried version, tables at these sites: a, b.',
    'The site test has not tried tables at these sites: signed.',
  ]);
});
