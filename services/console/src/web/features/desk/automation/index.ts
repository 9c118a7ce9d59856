export { hasActions, MacroActions } from './macro-actions.tsx';
export { requestTypesQuery, savedRepliesQuery } from './queries.ts';
