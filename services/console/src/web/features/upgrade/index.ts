export { UpgradeList } from './list.tsx';
export { PlanWarnings } from './plan-warnings.tsx';
export { upgradeQuery } from './queries.ts';
