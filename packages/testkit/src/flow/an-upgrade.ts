/** A small plan of an upgrade and the run that is opened for it. */
import { planHash } from '@perennial/domain/delivery/upgrade/plan/hash';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { openUpgrade, type UpgradeOpening } from '@perennial/domain/delivery/upgrade/run/open';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';

export type OpenedUpgrade = ReturnType<typeof openUpgrade> & {
  plan: { hash: string; plan: UpgradePlan; text: string };
};

export const anUpgrade = (
  over: Partial<Omit<UpgradeOpening, 'planHash'>> = {},
  now = Date.now(),
): OpenedUpgrade => {
  const { tenant = 'north', no = 'U-1001', plan = aPlan() } = over;
  const hash = planHash(plan);
  const usual = {
    author: { id: 'ann', name: 'Ann' },
    workflowId: `upgrade/${tenant}/${no}`,
    requestId: 'test',
  };
  return {
    ...openUpgrade({ ...usual, ...over, tenant, no, plan, planHash: hash }, now),
    plan: { hash, plan, text: JSON.stringify(plan, null, 2) },
  };
};
