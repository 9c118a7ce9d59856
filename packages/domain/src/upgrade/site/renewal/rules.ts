/** By what a site is taken up again that has ended without the new version: the plan the upgrade has by now. */

import type { SiteTerms } from '../terms/rules.ts';

export type RenewalRefusal = 'plan.unsigned' | 'plan.leftOut' | 'notice.running' | 'site.planned';

export type Renewal = { refusal: RenewalRefusal } | { planHash: string; to: string; terms: SiteTerms };
