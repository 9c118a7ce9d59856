export { Inbox } from './inbox.tsx';
export { pendingQuery } from './queries.ts';
