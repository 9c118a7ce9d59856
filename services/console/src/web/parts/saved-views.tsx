import { lazy, Suspense } from 'react';

const ViewsMenu = lazy(async () => ({ default: (await import('./views-menu.tsx')).ViewsMenu }));

/** Loaded after the page, which does not need it to render. */
export const SavedViews = () => (
  <Suspense>
    <ViewsMenu />
  </Suspense>
);
