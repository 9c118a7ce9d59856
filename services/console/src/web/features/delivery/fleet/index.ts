export { fleetQuery } from './queries.ts';
