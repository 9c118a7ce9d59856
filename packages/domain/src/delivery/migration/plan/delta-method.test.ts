import { expect, test } from 'vitest';
import { aPlan, itemPlan, legacy } from '../testing/a-migration.ts';
import { isReadAgain } from './delta-method.ts';

test('behind the freeze a table is read again when nobody followed it, or when it looks values up', () => {
  const followed = { ...itemPlan(), delta: { by: 'log' } as const };
  const unit = { lookup: { table: 't_unit', key: [{ from: 'funit' }], value: 'fname' } };
  const plan = aPlan();
  const isAgain = (table: typeof followed | ReturnType<typeof itemPlan>) =>
    isReadAgain(plan, table, legacy());
  expect(isAgain(followed)).toBe(false);
  expect(isAgain({ ...followed, delta: { by: 'none' } })).toBe(true);
  expect(isAgain({ ...followed, columns: [...followed.columns, { to: 'unit', value: unit }] })).toBe(true);
});
