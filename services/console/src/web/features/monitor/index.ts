export { AvailabilityTab } from './availability.tsx';
export { InterfacesTab, MonitorsTab } from './list.tsx';
export { StatusTab } from './status.tsx';
