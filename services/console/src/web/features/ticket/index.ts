export { useLiveTickets } from './live.ts';
export { QuickView } from './quick-view/button.tsx';
export { StateBadge } from './state-badge.tsx';

export { TurnBadge } from './turn-badge.tsx';
