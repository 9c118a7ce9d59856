export { AddRecord, UpdateRecord } from './forms.tsx';
export { StateBadge } from './values.tsx';
