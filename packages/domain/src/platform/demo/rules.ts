/** The tour of the local demo. The supervisor writes it to the data folder, and intake serves it. */
import type { Role } from '../../scope/rules.ts';

export const demoTenant = 'demo-vendor';

export const tourFile = 'demo-tour.json';

export const tourStops = ['ticket', 'cutover', 'rollback', 'temporal', 'year'] as const;
export type TourStop = (typeof tourStops)[number];

/** Who the visitor is at each stop. */
export const tourRoles: Record<TourStop, Role> = {
  ticket: 'agent',
  cutover: 'customer-owner',
  rollback: 'lead',
  temporal: 'lead',
  year: 'project-manager',
};

/** A stop has its page, or the reason why it has none. A missing stop is still being prepared. */
export type Tour = Partial<Record<TourStop, { url: string } | { problem: string }>>;
