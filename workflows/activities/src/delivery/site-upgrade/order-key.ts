import type { SiteRef } from '@perennial/definitions/delivery/site-upgrade/activities';
import type { Order } from '@perennial/domain/delivery/upgrade/target/rules';

export const orderKey = (
  { upgrade, site, attempt }: Pick<SiteRef, 'upgrade' | 'site' | 'attempt'>,
  step: string,
  direction: Order['direction'],
): string => `${upgrade}/${site}/${attempt}/${step}/${direction}`;
