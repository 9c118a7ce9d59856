import { expect, test } from 'vitest';
import { columnFindings } from './column.ts';
import { foldFindings } from './fold.ts';
import { scopeOf } from './scope.ts';

const text = { kind: 'text', type: 'text', nullable: true };
const from = { name: 'sheet', columns: [{ ...text, name: 'cell' }] };
const columns = [
  { name: 'qty', kind: 'integer', type: 'integer', nullable: false },
  { ...text, name: 'lot', type: 'varchar(5)', length: 5 },
];

const findingsOf = (engine, name) => {
  const scope = scopeOf({ from: 'sheet' }, from, { engine, tables: [from] });
  const context = { scope, target: { name, columns }, rowRules: [], zoned: true };
  return ['qty', 'lot', 'typo'].flatMap((to, i) =>
    columnFindings({ to, value: { from: 'cell' } }, context, `/tables/0/columns/${i}`),
  );
};
const fold = (findings) =>
  foldFindings(findings, (one) => ({ message: `${one.table}: ${one.columns}`, remedy: '' }));

test('the routine warnings of files become one per table, after the errors', () => {
  expect(fold([...findingsOf('files', 'stock'), ...findingsOf('files', 'moves')])).toMatchObject([
    { level: 'error' },
    { level: 'error' },
    { level: 'warning', path: '/tables/0', message: 'stock: qty, lot' },
    { level: 'warning', message: 'moves: qty, lot' },
  ]);
});

test('the warnings of a database stay separate', () => {
  expect(fold(findingsOf('postgres', 'stock')).map(({ code }) => code)).toEqual([
    'not-null',
    'unknown',
    'parse',
    'unbounded',
  ]);
});
