export { Checks } from './checks.tsx';
export { useFindingTitle } from './finding-title.ts';
export { runQuery } from './queries.ts';
export { ReconciliationTab } from './reconciliation.tsx';
export { AcceptedRisks } from './risks.tsx';
