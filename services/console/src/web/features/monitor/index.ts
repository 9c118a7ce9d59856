export { AvailabilityTab } from './availability.tsx';
export { InterfacesTab, MonitorsTab } from './list.tsx';
export { StateBadge } from './parts.tsx';
export { Incidents, SiteCard, StatusTab, useStatus } from './status.tsx';
