export { useAmount } from './amount.ts';
export { entitlementsQuery } from './queries.ts';
export { Recalculations } from './recalculations.tsx';
export { EntitlementTable } from './table.tsx';
