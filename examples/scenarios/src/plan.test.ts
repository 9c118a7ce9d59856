import { parseUpgradePlan } from '@perennial/domain/delivery/upgrade/plan/read';
import { expect, test } from 'vitest';
import { planText, shippedPlans } from './plan.ts';

test.each(shippedPlans)('the shipped plan %s has no fault', async (name) => {
  const parsed = parseUpgradePlan(await planText(name));
  expect('faults' in parsed ? parsed.faults : []).toEqual([]);
  expect(parsed).toMatchObject({ plan: { name } });
});
