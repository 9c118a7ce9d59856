export { requestKey } from './deps.ts';
