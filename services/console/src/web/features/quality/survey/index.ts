import { lazy } from 'react';

export const SurveysTab = lazy(async () => ({ default: (await import('./tab.tsx')).SurveysTab }));
