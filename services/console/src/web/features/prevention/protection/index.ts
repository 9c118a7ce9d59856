export { AdvisoriesTab } from './advisories.tsx';
export { BackupsTab } from './backups.tsx';
export { DrillsTab } from './drills.tsx';
export { ReviewsTab } from './reviews.tsx';
