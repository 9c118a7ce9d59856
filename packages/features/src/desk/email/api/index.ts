export { checkMailbox, checkRoundTrip } from './checks.ts';
