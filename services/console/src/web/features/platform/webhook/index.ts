export { webhooksQuery } from './queries.ts';
export { Webhooks } from './tab.tsx';
