import { planFiles } from '../file/plan.ts';

export const migrationPlans = planFiles({
  at: '/v1/migrations',
  loadParser: async () => (await import('@perennial/domain/migration/plan/read')).parsePlan,
});
