import { expect, test } from 'vitest';
import { lossLines } from './text.ts';

test('a row that only loses a column is not called discarded', () => {
  const table = { name: 'shipment', before: 2, now: 3, written: 1 };
  const lines = lossLines({ tables: [{ ...table, columns: ['udi'] }, table], unknown: [] });
  expect(lines.map(({ message }) => message.includes('The rows stay'))).toEqual([true, false]);
});
