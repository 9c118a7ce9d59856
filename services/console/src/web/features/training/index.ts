import { lazy } from 'react';

export const Duties = lazy(async () => ({ default: (await import('./duties.tsx')).Duties }));
export const Affected = lazy(async () => ({ default: (await import('./affected.tsx')).Affected }));
