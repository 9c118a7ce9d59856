import { expect, test } from 'vitest';
import { error, warning } from './find.ts';
import { warningsOf } from './warnings.ts';

test('excludes errors, keeps the first warnings and counts them all', () => {
  const one = (i: number) => warning(`/select/sites/${i}`, 'interface', ['a', 'b'], ['甲', '乙']);
  const many = Array.from({ length: 250 }, (_, i) => one(i));
  const of = { planHash: 'ab', at: 1 };
  const { items, total } = warningsOf([error('/release', 'state', ['a', 'b'], ['甲', '乙']), ...many], of);
  expect([total, items.length, items[0]?.path]).toEqual([250, 200, '/select/sites/0']);
  expect(warningsOf([], of)).toEqual({ ...of, total: 0, items: [] });
});
