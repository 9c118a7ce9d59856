export { Inbox } from './inbox.tsx';
export { approvalQuery, pendingQuery } from './queries.ts';
export { Seats } from './signatures.tsx';
