export { approvalQuery } from './queries.ts';
export { Seats } from './signatures.tsx';
