export { useLiveTickets } from './live.ts';
export { TicketTable } from './table.tsx';
export { When } from './when.tsx';
