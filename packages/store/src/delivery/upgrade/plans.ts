import { planHash } from '@perennial/domain/delivery/upgrade/plan/hash';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { Collections } from '../../core/collections.ts';
import type { PlanKind } from '../../platform/flow/plans.ts';

export const upgradePlans = ({ upgradePlans: collection }: Collections): PlanKind<UpgradePlan> => ({
  type: 'upgrade',
  collection,
  hashOf: planHash,
});
