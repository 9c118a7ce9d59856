import { expect, test } from 'vitest';
import { traceQuery } from './trace.ts';

const lot = { name: 'lot', columns: [{ name: 'id' }] };
const source = { engine: 'postgres', tables: [lot] };

test.each([
  ['brackets', (count) => `SELECT id FROM lot WHERE ${'('.repeat(count)}id > 0${')'.repeat(count)}`],
  ['tables', (count) => `SELECT id FROM ${Array(count).fill('lot').join(', ')}`],
])('a query with more than 100 %s is reported as untraced', (_, query) => {
  expect(traceQuery(query(100), source)).toMatchObject({ selects: [{ isGrouped: false }], untraced: [] });
  expect(traceQuery(query(101), source)).toMatchObject({ selects: [], untraced: [lot] });
});
