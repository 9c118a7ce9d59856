// Generated from the features by `npm run generate`. Do not edit.
import { gates as amendmentGates } from '../contracts/amendment/gates.ts';
import { gates as annualReviewGates } from '../customers/annual-review/gates.ts';
import { gates as assessmentGates } from '../prevention/assessment/gates.ts';
import { gates as customizationGates } from '../delivery/customization/gates.ts';
import { gates as documentGates } from '../quality/document/gates.ts';
import { gates as drillGates } from '../prevention/drill/gates.ts';
import { gates as healthCheckGates } from '../prevention/health-check/gates.ts';
import { gates as renewalGates } from '../customers/renewal/gates.ts';
import { gates as revalidationGates } from '../quality/revalidation/gates.ts';
import { gates as securityReviewGates } from '../prevention/security-review/gates.ts';
import { gates as siteRetentionGates } from '../delivery/site-retention/gates.ts';
import { gates as statementGates } from '../billing/statement/gates.ts';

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
