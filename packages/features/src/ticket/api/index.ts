export { findTicket } from './find.ts';
