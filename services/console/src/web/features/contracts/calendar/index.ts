export { ImpactTable } from './impact.tsx';
export { calendarsQuery } from './queries.ts';
export { Calendars } from './tab.tsx';
