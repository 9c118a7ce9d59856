export { UpgradeList } from './list.tsx';
export { PlanWarnings } from './plan-warnings.tsx';
export { upgradePlanQuery, upgradeQuery, waveQuery } from './queries.ts';
export { ReportsAtSite } from './reports.tsx';
export { UpgradeRisks } from './risks.tsx';
export { Steps } from './steps.tsx';
