import { lazy } from 'react';

export const Affected = lazy(async () => ({ default: (await import('./affected.tsx')).Affected }));
