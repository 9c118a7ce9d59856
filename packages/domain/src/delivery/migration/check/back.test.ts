import { describe, expect, test } from 'vitest';
import { parsePlan } from '../plan/read.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';
import { aPlan, facts, fresh, legacy } from '../testing/a-migration.ts';
import { col } from '../testing/schemas.ts';
import { reverseFindings } from './back.ts';
import { checkPlan } from './check.ts';

const reverse: Plan = { ...aPlan(), rollback: { strategy: 'reverse-delta' } };
const [items, units] = reverse.tables;
if (!items || !units) throw new Error('the plan has no tables');
const told = (over: Partial<TablePlan>, source = legacy(), target = fresh(), plan: Partial<Plan> = {}) =>
  reverseFindings({ ...reverse, ...plan, tables: [{ ...items, ...over }, units] }, source, target).map(
    ({ level, path, message }) => `${level} ${path} ${message}`,
  );
const own = 'The source has no column for "item.created". Values written there stay in the target only.';

test('a plan whose columns all have a way back is told only of what the new system has besides', () => {
  expect(told({})).toEqual([`info /tables/0 ${own}`]);
  expect(told({}, legacy(), fresh(), { irreversible: ['item.created'] })).toEqual([]);
});

test('a column that nothing in the old system stands for is named, unless the plan names it itself', () => {
  const columns = [...items.columns, { to: 'created', value: { constant: '2026-01-01' } }];
  expect(told({ columns })).toEqual([
    'warning /tables/0/columns/5 A change to "item.created" cannot be replicated back, because "t_item" has no matching column. Such a row is held and listed.',
  ]);
  expect(told({ columns }, legacy(), fresh(), { irreversible: ['item.created'] })).toEqual([]);
});

describe('what keeps a whole table from going back', () => {
  const without = (name: string) => items.columns.filter(({ to }) => to !== name);
  test.each<[string, Partial<TablePlan>, string]>([
    [
      'no way to its key',
      { key: ['flots'], splits: [], columns: items.columns },
      'error /tables/0 Writes to "item" cannot be replicated back: nothing in it identifies the original row of "t_item".',
    ],
    [
      'a column that new rows need',
      { columns: without('name') },
      'error /tables/0 New rows of "item" cannot be replicated back: "t_item" requires fname, and the plan gives no value.',
    ],
    ['joined sources', { merge: [{ table: 't_unit', on: ['code'] }] }, 'joined from several tables'],
    [
      'rows taken for one',
      { mergeOn: ['name'] },
      'error /tables/0 Writes to "item" cannot be replicated back.',
    ],
    [
      'two sources of one table',
      { to: 'unit', columns: units.columns, splits: [] },
      'It also receives rows from t_unit, and nothing distinguishes them.',
    ],
  ])('%s', (_, over, message) => {
    const errors = told(over).filter((one) => one.startsWith('error'));
    expect(errors.join('\n')).toContain(message);
    expect(told({ ...over, back: 'listed' }).filter((one) => one.startsWith('error /tables/0'))).toEqual([]);
  });

  test('parts that do not say whose they are', () => {
    const [split] = items.splits ?? [];
    if (!split) throw new Error('no split');
    const columns = split.columns.filter(({ to }) => to !== 'item');
    expect(told({ splits: [{ ...split, columns }] })[0]).toContain(
      'error /tables/0/splits/0 The rows of "lot" cannot be joined back together. "lot" does not contain the key of "item".',
    );
  });
});

test('the author’s own columns fill what is missing, and are checked themselves', () => {
  const source = legacy();
  source.tables[1]?.columns.push(col('fdept', 'character varying(10)'));
  expect(told({}, source)[0]).toContain(
    'error /tables/0 New rows of "item" cannot be replicated back: "t_item" requires fdept, and the plan gives no value.',
  );
  expect(told({ back: [{ to: 'fdept', value: { constant: '' } }] }, source)).toEqual([
    `info /tables/0 ${own}`,
  ]);
  expect(
    told({ back: [{ to: 'fdebt', value: { from: 'nix' } }] }).filter((one) => one.startsWith('error')),
  ).toEqual([
    'error /tables/0/back/0/to The table "t_item" of the source has no column "fdebt". Available: fid, fname, fqty, funit, fmade, flots.',
    'error /tables/0/back/0/value The table "item" of the target has no column "nix". Available: id, name, qty, unit, made.',
  ]);
});

test('findings carry the plan’s lines; the old system’s user has to be allowed to write', () => {
  const parsed = parsePlan(JSON.stringify(reverse, null, 1));
  if ('faults' in parsed) throw new Error('no plan');
  const found = checkPlan(parsed.plan, legacy(), fresh(), facts(), parsed.lineOf);
  expect(found.find(({ code }) => code === 'back')?.line).toBeGreaterThan(1);
  expect(found.filter(({ code }) => code === 'rights').map(({ message }) => message)).toEqual([
    'The source user lacks INSERT, UPDATE, DELETE on "t_item".',
    'The source user lacks INSERT, UPDATE, DELETE on "t_unit".',
  ]);
});
