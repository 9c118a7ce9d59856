export { AttachButton, PendingFiles } from './files/attach.tsx';
export { useUploads, withFile } from './files/use-uploads.ts';
export { useLiveTickets } from './live.ts';
export { QuickView } from './quick-view/button.tsx';
export { StateBadge } from './state-badge.tsx';

export { TurnBadge } from './turn-badge.tsx';
