export { Checks } from './checks.tsx';
export { useFindingTitle } from './finding-title.ts';
export { runQuery } from './queries.ts';
export { AcceptedRisks } from './risks.tsx';
