import { lazy } from 'react';

export const LazyUploads = lazy(async () => ({ default: (await import('./uploads.tsx')).SourceUploads }));
