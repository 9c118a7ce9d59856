export { useLiveTickets } from './live.ts';
export { StateBadge } from './state-badge.tsx';
export { When } from './when.tsx';
