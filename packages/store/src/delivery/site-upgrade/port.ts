import type { SiteEvent, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Delivery } from '../../platform/notification/port.ts';

/** Wave 0 is the rehearsal. */
export type SitePlan = Pick<SiteUpgrade, 'site' | 'siteName' | 'customer' | 'wave' | 'from' | 'to'>;

export type SiteFlush = {
  workflowId: string;
  runId: string;
  record: SiteUpgrade;
  /** Events not yet confirmed as written, ascending by seq. */
  events: SiteEvent[];
  deliveries: Delivery[];
};

export type SiteOf = Pick<SiteUpgrade, 'tenant' | 'upgrade' | 'site'>;
