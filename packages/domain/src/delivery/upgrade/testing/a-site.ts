/** A site as the store has it before its upgrade. */
import { plannedSite } from '../site/planned.ts';
import type { SiteUpgrade } from '../site/rules.ts';

export const opening = Date.UTC(2026, 10, 2, 1);

const place = {
  tenant: 'north',
  customer: 'acme',
  site: 'acme-shanghai',
  upgrade: 'U-1',
  wave: 1,
  planHash: 'a'.repeat(64),
  from: '1.0.0',
  to: '1.1.0',
};

export const aSite = (over: Partial<SiteUpgrade> = {}): SiteUpgrade => ({
  ...plannedSite(place, opening),
  seq: 1,
  rev: 1,
  ...over,
});
