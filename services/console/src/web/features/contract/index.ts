export { type Contract, contractsQuery } from './queries.ts';
