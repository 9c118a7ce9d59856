export { BulkBar } from './bulk/bar.tsx';
export { Results } from './bulk/result.tsx';
export { updateForm } from './bulk/update-form.ts';
export { ClockChip } from './clock-chip.tsx';
export { clockMs, useLiveTickets } from './live.ts';
export { TicketTable } from './table.tsx';
