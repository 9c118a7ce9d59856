export { useInbox } from './queries.ts';
export { Rows } from './rows.tsx';
