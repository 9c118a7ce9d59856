export { checkNames } from './check-names.ts';
export { findTicket } from './find.ts';
export { withFiles } from './prepare.ts';
