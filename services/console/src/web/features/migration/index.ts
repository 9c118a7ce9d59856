export { Checks } from './checks.tsx';
export { runQuery } from './queries.ts';
export { AcceptedRisks } from './risks.tsx';
