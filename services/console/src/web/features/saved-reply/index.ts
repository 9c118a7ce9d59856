export { savedRepliesQuery } from './queries.ts';
