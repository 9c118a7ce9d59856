import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkPlan } from '../check/check.ts';
import { aPlan, facts, fresh, legacy } from '../testing/a-migration.ts';
import { readPlan } from './read.ts';
import { validPart } from './valid-part.ts';

/** Sets, or with undefined removes, what a path names. */
const changed = (path: string, value: unknown): unknown => {
  const plan: unknown = structuredClone(aPlan());
  const keys = path.split('/').slice(1);
  const last = keys.pop() ?? '';
  // biome-ignore lint/suspicious/noExplicitAny: whatever the path leads to
  const inner: any = keys.reduce((at: any, key) => at[key], plan);
  if (value === undefined) delete inner[last];
  else inner[last] = value;
  return plan;
};

const errorsOf = (value: unknown, source = legacy(), known = facts()): string[] => {
  const sound = validPart(value);
  if (sound === undefined) return ['nothing left'];
  const found = checkPlan(sound.plan, source, fresh(), known).filter(({ level }) => level === 'error');
  return sound.told(found).map(({ path, code }) => `${path} ${code}`);
};

test('a sound plan is its own sound part', () => {
  expect(validPart(aPlan())?.plan).toEqual(aPlan());
  expect(errorsOf(aPlan())).toEqual([]);
});

test.each<[string, unknown]>([
  ['/tables/0/columns/2/value', { fro: 'fqty' }],
  ['/tables/0/columns/2/value', undefined],
  ['/tables/0/columns/2/value', { codes: { of: { from: 'fqty' }, map: {} } }],
  ['/tables/0/columns/0', { to: 'id' }],
  ['/tables/0/columns/2/rules', [{ id: 'r', action: 'fix', fix: 'trimm' }]],
  ['/tables/0/from', undefined],
  ['/tables/1/columns', []],
  ['/tables/0/splits/0/separator', ''],
  ['/tables/0/delta', { by: 'lgo' }],
  ['/cutover/freezeMs', 'soon'],
  ['/irreversible', ['item']],
  ['/sites', 'acme'],
  ['/approvals/goNoGo', 'two-of-thre'],
  ['/approvals', undefined],
  ['/verify/level', 'L7'],
  ['/site', undefined],
])('what %s = %j spoils is not told of the rest, and a missing table elsewhere is', (path, value) => {
  const plan = changed(path, value);
  expect(readPlan(plan)).toHaveProperty('faults');
  expect(errorsOf(plan)).toEqual([]);
  const other = path.startsWith('/tables/1') ? '/tables/0' : '/tables/1';
  const source = legacy();
  source.tables = source.tables.filter(({ name }) => name !== (other === '/tables/0' ? 't_item' : 't_unit'));
  expect(errorsOf(plan, source)).toContain(`${other}/from unknown`);
  expect(errorsOf(plan, legacy(), { ...facts(), diskFree: 1 })).toContain('/target disk');
});

test('places are those of the whole plan, whatever was left out before them', () => {
  const plan = aPlan();
  const [items, units] = plan.tables;
  const tables = [{ name: 'no table' }, { ...items, from: 'gone' }, 7, { ...units, to: 'gone' }];
  expect(errorsOf({ ...plan, tables })).toEqual(['/tables/1/from unknown', '/tables/3/to unknown']);
});

test.each([
  [undefined],
  [null],
  [[]],
  ['text'],
  [{}],
  [{ ...aPlan(), source: 7 }],
  [{ ...aPlan(), tables: {} }],
])('of %j nothing is left', (value) => expect(validPart(value)).toBeUndefined());

test('whatever is broken, an end is found, and what is left is a plan', async () => {
  const places = ['', '/0', '/0/columns', '/0/columns/0', '/0/columns/1/value', '/1/name', '/1/columns/0/to'];
  const breakage = fc.tuple(fc.constantFrom(...places), fc.anything());
  await fc.assert(
    fc.property(breakage, ([place, value]) => {
      const left = validPart(changed(`/tables${place}`, value));
      if (left !== undefined) expect(readPlan(left.plan)).toHaveProperty('plan');
    }),
    { seed: 5, numRuns: 300 },
  );
});
