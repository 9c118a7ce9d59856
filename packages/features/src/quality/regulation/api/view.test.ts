import { expect, test } from 'vitest';
import { withDueAt } from './view.ts';

test('a customer sees only its own change of a regulation', () => {
  const changes = ['acme', 'bohai'].map((customer, i) => ({ customer, no: `C-${i}` }));
  const regulation = { effectiveOn: '2026-11-01', changes };
  expect(withDueAt(regulation, { customer: 'acme' }).changes).toEqual([changes[0]]);
  expect(withDueAt(regulation, {}).changes).toEqual(changes);
});
