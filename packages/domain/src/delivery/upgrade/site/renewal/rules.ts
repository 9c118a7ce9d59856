/** A site that ended without the new version is retried with the upgrade's current plan. */

import type { SiteTerms } from '../terms/rules.ts';

export type RenewalRefusal = 'plan.unsigned' | 'plan.leftOut' | 'notice.running' | 'site.planned';

export type Renewal = { refusal: RenewalRefusal } | { planHash: string; to: string; terms: SiteTerms };
