/** The local demo's additions. Their code loads only in a browser that has opened the demo's link. */
import { type ComponentType, lazy, Suspense } from 'react';

const forVisitors = (load: () => Promise<ComponentType>) => {
  const Loaded = lazy(async () => ({ default: await load() }));
  return () =>
    /(^|; )perennial_demo=/.test(document.cookie) ? (
      <Suspense>
        <Loaded />
      </Suspense>
    ) : null;
};

export const DemoTour = forVisitors(async () => (await import('./tour.tsx')).Tour);

/** Place it inside a form that asks for password and code. */
export const DemoCredentials = forVisitors(async () => (await import('./credentials.tsx')).Credentials);
