export { type Contract, contractQuery, contractsQuery } from './queries.ts';
