import { planHash } from '@perennial/domain/delivery/migration/plan/hash';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { Collections } from '../../core/collections.ts';
import type { PlanKind } from '../../platform/flow/plans.ts';

export const planKind = ({ migrationPlans }: Collections): PlanKind<Plan> => ({
  type: 'migration',
  collection: migrationPlans,
  hashOf: planHash,
});
