export { ChangeStateBadge, RiskBadge } from './badges.tsx';
export { ChangeContent } from './content.tsx';
export { idList } from './fields.ts';
export { changeQuery } from './queries.ts';
