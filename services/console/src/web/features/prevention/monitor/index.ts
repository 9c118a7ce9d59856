import { lazy } from 'react';

export { StateBadge } from './parts.tsx';
export { Incidents, SiteCard, StatusTab, useStatus } from './status.tsx';

// The portal's first page imports this file, and must not load forms and charts.
export const AvailabilityTab = lazy(async () => ({
  default: (await import('./availability.tsx')).AvailabilityTab,
}));
export const InterfacesTab = lazy(async () => ({ default: (await import('./list.tsx')).InterfacesTab }));
export const MonitorsTab = lazy(async () => ({ default: (await import('./list.tsx')).MonitorsTab }));
