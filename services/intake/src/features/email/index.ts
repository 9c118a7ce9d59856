export { checkMailbox } from './checks.ts';
