export { releasesQuery } from './queries.ts';
