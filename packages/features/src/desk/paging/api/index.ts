export { checkAliyun } from './check.ts';
