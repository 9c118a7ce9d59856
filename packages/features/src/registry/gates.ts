// Generated from the features by `npm run generate`. Do not edit.
import { gates as amendmentGates } from '../amendment/gates.ts';
import { gates as annualReviewGates } from '../annual-review/gates.ts';
import { gates as assessmentGates } from '../assessment/gates.ts';
import { gates as customizationGates } from '../customization/gates.ts';
import { gates as documentGates } from '../document/gates.ts';
import { gates as drillGates } from '../drill/gates.ts';
import { gates as healthCheckGates } from '../health-check/gates.ts';
import { gates as renewalGates } from '../renewal/gates.ts';
import { gates as revalidationGates } from '../revalidation/gates.ts';
import { gates as securityReviewGates } from '../security-review/gates.ts';
import { gates as siteRetentionGates } from '../site-retention/gates.ts';
import { gates as statementGates } from '../statement/gates.ts';

export const gates = {
  ...amendmentGates,
  ...annualReviewGates,
  ...assessmentGates,
  ...customizationGates,
  ...documentGates,
  ...drillGates,
  ...healthCheckGates,
  ...renewalGates,
  ...revalidationGates,
  ...securityReviewGates,
  ...siteRetentionGates,
  ...statementGates,
};
