export { useAmount } from './amount.ts';
export { entitlementsQuery } from './queries.ts';
export { EntitlementTable } from './table.tsx';
