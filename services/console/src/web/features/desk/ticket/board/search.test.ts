import { expect, test } from 'vitest';
import { boardSearch } from './search.ts';

test.each<[Record<string, unknown>, object]>([
  [{}, {}],
  [{ level: 'P1' }, { level: ['P1'] }],
  [{ level: ['P3', 'P1', 'P9'] }, { level: ['P1', 'P3'] }],
  [{ level: 'P9', customer: '', module: {} }, {}],
  [
    { customer: 'acme', lanes: 'customer', wall: true },
    { customer: 'acme', lanes: 'customer', wall: true },
  ],
  [{ assignee: 'x'.repeat(401), lanes: 'site', wall: 'yes' }, {}],
  [{ customer: 4711 }, { customer: '4711' }],
])('%j is read as %j', (given, read) => {
  expect(boardSearch(given)).toEqual(read);
});
