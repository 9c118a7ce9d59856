import { planHash } from '@perennial/domain/migration/plan/hash';
import type { Plan } from '@perennial/domain/migration/plan/rules';
import type { Collections } from '../core/collections.ts';
import type { PlanKind } from '../flow/plans.ts';

export const planKind = ({ migrationPlans }: Collections): PlanKind<Plan> => ({
  type: 'migration',
  collection: migrationPlans,
  hashOf: planHash,
});
