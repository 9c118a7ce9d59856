import { expect, test } from 'vitest';
import { aPlan } from '../testing/a-plan.ts';
import { planHash, shownHash, showPlan } from './hash.ts';

test('every field counts, their order does not', () => {
  const plan = aPlan();
  expect(planHash(plan)).toMatch(/^[0-9a-f]{64}$/);
  expect(planHash(aPlan(Object.fromEntries(Object.entries(plan).reverse())))).toBe(planHash(plan));
  const checks = [{ id: 'changed', probe: { kind: 'sql', query: 'select 1' } }];
  const changed = Object.keys(plan).map((field) =>
    planHash({ ...plan, [field]: Array.isArray(plan[field]) ? checks : 'changed' }),
  );
  expect(new Set([planHash(plan), ...changed]).size).toBe(Object.keys(plan).length + 1);
});

test('what a site is shown proves the hash and names no other customer', () => {
  const shown = showPlan(aPlan());
  expect(shownHash(shown)).toBe(planHash(aPlan()));
  expect(JSON.stringify(shown)).not.toMatch(/acme|bohai|minutes/);
});

test('another step makes another hash', () => {
  const { atSite, rest } = showPlan(aPlan());
  const apply = [{ id: 'install', run: 'rm -rf /', timeoutMs: 1 }];
  const forged = { atSite: { ...atSite, recipe: { ...atSite.recipe, apply } }, rest };
  expect(shownHash(forged)).not.toBe(planHash(aPlan()));
});
