export { ClockChip } from './clock-chip.tsx';
export { clockMs, useLiveTickets } from './live.ts';
export { TicketTable } from './table.tsx';
