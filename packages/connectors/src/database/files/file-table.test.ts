import { expect, test } from 'vitest';
import { columnNames } from './file-table.ts';

test('a header with more columns than a sheet of Excel is refused', () => {
  const names = Array.from({ length: 16_385 }, (_, i) => `c${i}`);
  expect(() => columnNames(names, [])).toThrow('more than 16384 columns');
});
