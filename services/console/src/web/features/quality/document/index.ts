import { lazy } from 'react';

export const DocumentList = lazy(async () => ({ default: (await import('./list.tsx')).DocumentList }));
export const RevisionBasis = lazy(async () => ({ default: (await import('./revision.tsx')).RevisionBasis }));
