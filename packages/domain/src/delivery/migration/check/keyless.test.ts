import { expect, test } from 'vitest';
import type { TablePlan } from '../plan/rules.ts';
import { aPlan } from '../testing/a-migration.ts';
import { col, schema, table } from '../testing/schemas.ts';
import { checkPlan } from './check.ts';

const side = schema([table('log', [col('said', 'text')], { primaryKey: [] })]);
const log: TablePlan = {
  name: 'log',
  from: 'log',
  to: 'log',
  upsertKey: [],
  back: 'listed',
  columns: [{ to: 'said', value: { from: 'said' } }],
};

const faultsOf = (...tables: TablePlan[]): string[] =>
  checkPlan({ ...aPlan(), tables, rollback: { strategy: 'reverse-delta' } }, side, side, {})
    .filter(({ level, path }) => level === 'error' && path.startsWith('/tables'))
    .map(({ path, code }) => `${path} ${code}`);

test('a table goes without a key only where its plan says so', () => {
  const { upsertKey: _, ...unsaid } = log;
  expect(faultsOf(log)).toEqual([]);
  expect(faultsOf(unsaid)).toEqual(['/tables/0 upsert-key']);
});

test('whatever takes a key is refused, all at once', () => {
  expect(
    faultsOf({ ...log, delta: { by: 'log' }, mode: 'upsert', mergeOn: ['said'], back: [] }).toSorted(),
  ).toEqual([
    '/tables/0 back',
    '/tables/0/delta keyless',
    '/tables/0/mergeOn keyless',
    '/tables/0/mode keyless',
  ]);
  expect(faultsOf(log, { ...log, name: 'more' })).toContain('/tables/1/upsertKey keyless');
});
