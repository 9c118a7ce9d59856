export { Acknowledgements } from './acknowledgements.tsx';
export { type Contract, contractQuery, contractsQuery } from './queries.ts';
